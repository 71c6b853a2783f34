// Image pulls are how agents get the image that a version has chosen, and what follows if they
// cannot.
//
//     Digest --> Tag --> the agent's own image
//
// Only a short name gives up its digest, and only while no instance has run with it: the agents
// then take the name from another place than the command has asked. Each step leaves a warning.
#pragma once

#include <string>

#include "services/reconcile/end_cause.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Before its launch.
void choose_pull(const Service& service, const Version& version, Instance& instance);
// The program of the instance has started.
void note_pulled(Service& service, const Instance& instance);
// Its container could not be made. True: the next launch is another way, and this one is no
// failure.
[[nodiscard]] bool pull_otherwise(Service& service, const Instance& ended, const EndCause& cause);

}  // namespace meseta::services
