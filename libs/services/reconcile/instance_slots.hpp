// An InstanceSlot is the place of one instance of a service with `data`, with bindings or with
// `instances: all`: a volume, or an agent. So the rollout of such a service has other rules:
//
//  1. An instance is launched only when the one before it in its slot has ended.
//  2. A healthy instance is stopped for a new one only while fewer than `at_once` or `unavailable`
//     other slots lack a healthy one, and `at_least` have one. The last slot is the first, and the
//     last ones are the canary.
//  3. With `instances: all` an update passes an agent that has no room or fails its launches. A
//     version that fits nowhere must not stop the service everywhere. So of the agents whose
//     instance it has stopped it passes only two, or one in ten.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <vector>

#include "services/reconcile/assignment.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

struct InstanceSlot {
  std::uint32_t index = 0;           // Of a volume or a binding.
  AgentId agent;                     // Without a volume. Invalid: it has no binding yet.
  const Version* version = nullptr;  // Of its next instance. Null: there may be none.
};

// `agents`: sorted, for `instances: all`.
[[nodiscard]] std::vector<InstanceSlot> slots_of(const Service& service,
                                                 std::span<const AgentId> agents);
// Those that need an instance, and have none that is known to run.
[[nodiscard]] std::vector<InstanceSlot> empty_slots(const Service& service,
                                                    std::span<const AgentId> agents);
// An instance stays on an agent of `in_use` although that agent is drained.
[[nodiscard]] Assignments assign_slots(Service& service, std::span<const AgentId> agents,
                                       const std::set<AgentId>& in_use);

// These four are for rule 3. The first decides which agents are passed, and returns when the next
// one will be.
[[nodiscard]] Time review_vacancies(Service& service, std::span<const AgentId> agents, Time now);
[[nodiscard]] bool is_passed(const Service& service, AgentId agent);
[[nodiscard]] bool is_complete_but_for_passed(const Service& service,
                                              std::span<const AgentId> agents);
[[nodiscard]] bool fails_launches(const Service& service, AgentId agent);

}  // namespace meseta::services
