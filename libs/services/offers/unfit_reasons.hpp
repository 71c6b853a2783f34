// The misfits of a service are the agents and places that could not take one of its instances, each
// with the reason. They are collected over several offers, because offers arrive a few at a time,
// and the latest offer alone would blame a different agent each time.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

void note_unfit_reason(Service& service, const std::string& name, UnfitReason reason);
[[nodiscard]] bool has_unfit_reason(const Service& service, UnfitReason::Kind kind);
// Sets Service::obstacle to a summary of the service's misfits, such as `each of 3 agents lacks
// mem, node-4 lacks ports`.
void summarize_unfit_reasons(Service& service);
void clear_unfit_reasons(Service& service);

}  // namespace meseta::services
