// workloads.hpp creates the scheduler policies of a scenario's frameworks from the workloads that
// the scenario describes.
#pragma once

#include <cstdint>
#include <memory>

#include "engine/base/choices.hpp"
#include "engine/event/info.hpp"
#include "engine/scheduler/policy.hpp"
#include "model/scenario/scenario.hpp"
#include "model/workload/agent_classes.hpp"
#include "model/workload/census.hpp"

namespace meseta {

// Returns the AgentInfo that all agents of the class share. The hostname is left empty.
AgentInfo agent_info(const AgentClass& agents);

// Returns the scenario's agent classes, in the order in which the scenario lists them.
AgentClasses agent_classes(const Scenario& scenario);

// Creates the policy for one of the frameworks that `spec` describes. `framework` is the
// framework's index among all frameworks of the scenario. All arguments passed by reference must
// outlive the policy.
std::unique_ptr<SchedulerPolicy> make_policy(const Scenario& scenario, const FrameworkSpec& spec,
                                             std::uint32_t framework, const Choices& choices,
                                             AgentClasses& classes, Census& census);

}  // namespace meseta
