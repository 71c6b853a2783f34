// The functions in this file handle the RequestOffers call, which sets a framework's demand, and
// count launches against that demand.
//
// An offer for a demand contains a number of copies of a shape. Each launched task or task group
// uses up one copy, whatever its size. If the offers contain several shapes, it uses a copy of its
// own size if there is one.
#pragma once

#include <span>

#include "engine/event/calls.hpp"
#include "engine/master/bundle.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Checks a demand of this framework as the master would check it. An error message begins with the
// name of the invalid field.
[[nodiscard]] Result<void> validate_request(const RoleDemand& demand, const FrameworkInfo& info,
                                            const MasterOptions& options);

void on(State& m, const RequestOffers& call, Slot framework, const Turn& turn);

void add_copies(Bundle& bundle, const OfferRecord& offer);
void take_copy(Bundle& bundle, const Resources& launched);
// Uses up one of the bundle's offered copies for each of `copies` equal launches. `all` is the sum
// of their resources.
void take_copies(Bundle& bundle, const Resources& all, std::uint32_t copies);
// Uses up one of the bundle's offered copies for a launch, and gives the shape's priority to each
// of `tasks` that has no priority. If preemption freed the resources, a lower priority is raised to
// the shape's priority too. Otherwise the demand could preempt its own tasks again and again.
void take_copy(const State& m, Bundle& bundle, const Resources& launched,
               std::span<Ref<TaskInfo>> tasks);
// Returns the offered copies that were not launched to the framework's demand in the allocator.
void settle_copies(State& m, const Bundle& bundle);

}  // namespace meseta::master
