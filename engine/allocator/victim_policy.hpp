// VictimPolicy is an optional second interface of an AllocationPolicy. It decides which tasks are
// preempted first. A policy derives from both classes:
//
//     class Mine final : public AllocationPolicy, public VictimPolicy { ... };
//
// The policy orders tasks of equal priority, and the task with the smallest rank is preempted
// first. The policy is asked only about tasks that a demand is allowed to preempt, so it can
// neither add a victim nor protect one. After the policy has returned an error, none of its
// functions is called again. The class must be compiled with run-time type information.
#pragma once

#include <cstring>

#include "engine/allocator/allocation_policy.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/priority.hpp"

namespace meseta {

struct PolicyVictim {
  const Text& name;  // The id of the task.
  const Text& role;
  const Text& framework;  // The name of the task's framework.
  const Resources& resources;
  Priority priority = 0;  // The task's effective priority.
  Duration run_time;
};

class VictimPolicy {
 public:
  VictimPolicy() = default;
  VictimPolicy(const VictimPolicy&) = delete;
  VictimPolicy& operator=(const VictimPolicy&) = delete;
  virtual ~VictimPolicy() = default;

  // Returns true if the allocator should call rank_victim(). This is asked only once, when the
  // policy is created.
  [[nodiscard]] virtual bool ranks_victims() const { return true; }

  virtual Result<Rank> rank_victim(const PolicyVictim& victim, const PolicyAgent& agent) = 0;
};

// Returns the policy as a VictimPolicy, or null if it does not rank victims. The vtable is
// inspected first: a class that was compiled with -fno-rtti has a null type information pointer
// just before its virtual functions (Itanium ABI), and dynamic_cast would crash on it.
[[nodiscard]] inline VictimPolicy* victim_policy_of(AllocationPolicy& policy) {
  const void* const* functions = nullptr;
  std::memcpy(&functions, static_cast<const void*>(&policy), sizeof(functions));
  auto* const found = functions[-1] == nullptr ? nullptr : dynamic_cast<VictimPolicy*>(&policy);
  return found != nullptr && found->ranks_victims() ? found : nullptr;
}

}  // namespace meseta
