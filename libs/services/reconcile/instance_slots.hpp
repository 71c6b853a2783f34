// An InstanceSlot is the volume or the agent that one instance belongs to. A service has slots if
// it has `data`, bindings or `instances: all`. The rollout of such a service follows its own rules:
//
//  1. An instance is launched only after the previous instance in its slot has ended.
//  2. A healthy instance is stopped for replacement only while fewer than `at_once` or
//     `unavailable` other slots lack a healthy instance, and `at_least` other slots have one. Slots
//     are updated from the last to the first, and the last slots run the canary.
//  3. With `instances: all`, an update skips ("passes") an agent that lacks free capacity or whose
//     launches fail. A version that fits nowhere must not stop the service everywhere. So among the
//     agents whose instance it has stopped, an update skips at most two, or one in ten if that is
//     more.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <vector>

#include "services/reconcile/assignment.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

struct InstanceSlot {
  std::uint32_t index = 0;  // The index of the slot's volume or binding.
  // The agent of a slot that has no volume. The id is invalid if the slot has no binding yet.
  AgentId agent;
  // The version that the slot's next instance runs. Null if no instance may be launched.
  const Version* version = nullptr;
};

// Returns all slots of the service. For a service with `instances: all`, `agents` is the sorted
// list of matching agents.
[[nodiscard]] std::vector<InstanceSlot> slots_of(const Service& service,
                                                 std::span<const AgentId> agents);
// Returns the slots that need an instance, and have no instance that is known to be running.
[[nodiscard]] std::vector<InstanceSlot> empty_slots(const Service& service,
                                                    std::span<const AgentId> agents);
// Decides for each instance of a service with slots whether it is kept, replaced or removed. An
// instance stays on an agent in `in_use` even while that agent is being drained.
[[nodiscard]] Assignments assign_slots(Service& service, std::span<const AgentId> agents,
                                       const std::set<AgentId>& in_use);

// For a service with `instances: all`, decides which agents an update skips because they lack free
// capacity or their launches fail. Returns the time at which the next agent may be skipped.
[[nodiscard]] Time update_vacancies(Service& service, std::span<const AgentId> agents, Time now);
// Returns true if update_vacancies() has decided that an update skips this agent.
[[nodiscard]] bool is_skipped(const Service& service, AgentId agent);
// Returns true if an update has skipped some agents but not all, and is complete on all other
// agents.
[[nodiscard]] bool is_complete_except_skipped(const Service& service,
                                              std::span<const AgentId> agents);
// Returns true if the service's launches fail on this agent, and the version is not known to be the
// cause.
[[nodiscard]] bool fails_launches(const Service& service, AgentId agent);

}  // namespace meseta::services
