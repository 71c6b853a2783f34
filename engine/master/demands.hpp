// RequestOffers is the call that sets a demand. Here, too, launches are counted against it.
//
// Each task and each task group that is launched takes one copy of its offers, whatever its size.
// If these have several shapes, it takes one of its own size if there is one.
#pragma once

#include <span>

#include "engine/event/calls.hpp"
#include "engine/master/bundle.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// What the master would refuse of this framework. Refusals begin with the field.
[[nodiscard]] Result<void> validate_request(const RoleDemand& demand, const FrameworkInfo& info,
                                            const MasterOptions& options);

void on(State& m, const RequestOffers& call, Slot framework, const Turn& turn);

void add_copies(Bundle& bundle, const OfferRecord& offer);
void take_copy(Bundle& bundle, const Resources& launched);
// The same for so many equal launches, which take `all` together.
void take_copies(Bundle& bundle, const Resources& all, std::uint32_t copies);
// The same, and tasks without a priority get that of the shape. In room that preemption has made
// they get at least that, or the demand could end its own tasks again and again.
void take_copy(const State& m, Bundle& bundle, const Resources& launched,
               std::span<Ref<TaskInfo>> tasks);
// The copies that were not taken return to the demand.
void settle_copies(State& m, const Bundle& bundle);

}  // namespace meseta::master
