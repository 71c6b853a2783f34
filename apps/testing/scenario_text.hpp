// These functions write a test's Scenario as the text of a scenario file. The run reads only that
// text, so a replay gets exactly the same input.
#pragma once

#include <string>

#include "model/scenario/cluster.hpp"
#include "testing/scenario.hpp"

namespace meseta::test {

// Returns the agent class that describes all agents of the cluster.
[[nodiscard]] AgentClass agent_class_of(const Cluster& cluster);

// Returns the time at which the run starts to check whether the cluster has recovered. This is the
// end of the scenario's duration, or later if a fault or its effects last longer.
[[nodiscard]] Duration first_check_time(const Scenario& scenario);

// Returns the text of the scenario file, without comments. `policy` is the name to write for the
// framework's policy.
[[nodiscard]] std::string scenario_text(const Scenario& scenario, const std::string& policy);

// Returns the fault in the syntax of a scenario file, on one line.
[[nodiscard]] std::string fault_line(const Fault& fault);

}  // namespace meseta::test
