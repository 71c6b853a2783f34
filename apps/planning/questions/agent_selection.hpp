// agent_selection.hpp names agents of a scenario, and changes which agents it has.
//
// An agent is its index among all agents, in the order of the classes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

[[nodiscard]] std::uint32_t agent_count(const Scenario& scenario);

// Patterns have the wildcards of the shell. Each result has at least one element. Errors begin with
// the flag.
[[nodiscard]] Result<std::vector<std::uint32_t>> classes_matching(const Scenario& scenario,
                                                                  const std::string& pattern);
// Returns the agents whose own names or class names match. Errors about `patterns` name `flag`.
[[nodiscard]] Result<std::vector<bool>> agents_matching(const Scenario& scenario,
                                                        const std::vector<std::string>& patterns,
                                                        const std::vector<std::string>& domains,
                                                        const std::string& flag = "--agents");

[[nodiscard]] std::vector<std::uint32_t> agents_hit_by(const Scenario& scenario,
                                                       const FaultSpec& fault);

// Faults that name one of these agents then name another one, of the same class if possible.
void move_faults_off(Scenario& scenario, const std::vector<bool>& removed);

// The remaining agents keep their names. Faults that hit no agent afterwards are left out, and jobs
// that name a missing agent wait.
void remove_agents(Scenario& scenario, const std::vector<bool>& removed);
// The same for the last agents of a class, whose faults move to other agents first.
void resize_class(Scenario& scenario, std::uint32_t of_class, std::uint32_t count);

}  // namespace meseta::planning
