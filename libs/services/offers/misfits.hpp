// The misfits of a service are the agents and places that could not take one of its instances, each
// with the reason. They are collected over several offers, because offers arrive a few at a time,
// and the latest offer alone would blame a different agent each time.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

void note_misfit(Service& service, const std::string& name, Misfit misfit);
[[nodiscard]] bool has_misfit(const Service& service, Misfit::Kind kind);
// Sets Service::obstacle to a summary of the service's misfits, such as `each of 3 agents lacks
// mem, node-4 lacks ports`.
void sum_up_misfits(Service& service);
void clear_misfits(Service& service);

}  // namespace meseta::services
