// The text of a scenario is the only input of a test's run, so that a replay reads the same input.
#pragma once

#include <string>

#include "model/scenario/cluster.hpp"
#include "testing/scenario.hpp"

namespace meseta::test {

// Returns the one class of agents that the cluster has.
[[nodiscard]] AgentClass agent_class_of(const Cluster& cluster);

// Returns the time from which the recovery is examined: the end of the scenario's duration, or a
// later time if a fault or its consequences need that.
[[nodiscard]] Duration first_look(const Scenario& scenario);

// Returns the scenario file without comments, with this name for the framework's policy.
[[nodiscard]] std::string scenario_text(const Scenario& scenario, const std::string& policy);

// Returns the fault as in a scenario file, on one line.
[[nodiscard]] std::string fault_line(const Fault& fault);

}  // namespace meseta::test
