// This file selects agents of a scenario by name, class or domain, and removes or adds agents.
//
// An agent is identified by its index among all agents, counted in the order of the agent classes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

[[nodiscard]] std::uint32_t agent_count(const Scenario& scenario);

// Returns the indices of the agent classes whose names match `pattern`, which can contain shell
// wildcards. If no class matches, returns an error that begins with `--class`.
[[nodiscard]] Result<std::vector<std::uint32_t>> classes_matching(const Scenario& scenario,
                                                                  const std::string& pattern);
// Returns, for each agent, whether its name or class name matches one of `patterns`, or its domain
// matches one of `domains`. Shell wildcards are allowed. Returns an error if a pattern matches no
// agent. For `patterns`, the error message names the command-line flag `flag`.
[[nodiscard]] Result<std::vector<bool>> agents_matching(const Scenario& scenario,
                                                        const std::vector<std::string>& patterns,
                                                        const std::vector<std::string>& domains,
                                                        const std::string& flag = "--agents");

[[nodiscard]] std::vector<std::uint32_t> agents_hit_by(const Scenario& scenario,
                                                       const FaultSpec& fault);

// Redirects each fault that names an agent in `removed` to a remaining agent, of the same class if
// possible.
void move_faults_off(Scenario& scenario, const std::vector<bool>& removed);

// Removes the agents for which `removed` is true. The remaining agents keep their names. Faults
// that affect no remaining agent are deleted, and trace jobs that name a removed agent become
// waiting jobs.
void remove_agents(Scenario& scenario, const std::vector<bool>& removed);
// Sets the number of agents of a class. If the class shrinks, its last agents are removed as in
// remove_agents(), after their faults have been redirected to other agents.
void resize_class(Scenario& scenario, std::uint32_t of_class, std::uint32_t count);

}  // namespace meseta::planning
