// VictimPolicy is a second interface of an AllocationPolicy, which orders the victims of
// preemption.
//
//     class Mine final : public AllocationPolicy, public VictimPolicy { ... };
//
// It orders tasks of equal priority, and the smallest rank ends first. It is asked only about tasks
// that a demand may end, so it can neither add a victim nor protect one. After a refusal none of
// the policy's functions is called again. The class needs run-time type information.
#pragma once

#include <cstring>

#include "engine/allocator/allocation_policy.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/priority.hpp"

namespace meseta {

struct PolicyVictim {
  const Text& name;  // The id of the task.
  const Text& role;
  const Text& framework;  // Its name.
  const Resources& resources;
  Priority priority = 0;  // The effective one.
  Duration run_time;
};

class VictimPolicy {
 public:
  VictimPolicy() = default;
  VictimPolicy(const VictimPolicy&) = delete;
  VictimPolicy& operator=(const VictimPolicy&) = delete;
  virtual ~VictimPolicy() = default;

  // Whether rank_victim() is called. Asked once.
  [[nodiscard]] virtual bool ranks_victims() const { return true; }

  virtual Result<Rank> rank_victim(const PolicyVictim& victim, const PolicyAgent& agent) = 0;
};

// Null unless the policy ranks victims. A class that was compiled with -fno-rtti has null in place
// of its type before its virtual functions (Itanium ABI), on which dynamic_cast would crash.
[[nodiscard]] inline VictimPolicy* victim_policy_of(AllocationPolicy& policy) {
  const void* const* functions = nullptr;
  std::memcpy(&functions, static_cast<const void*>(&policy), sizeof(functions));
  auto* const found = functions[-1] == nullptr ? nullptr : dynamic_cast<VictimPolicy*>(&policy);
  return found != nullptr && found->ranks_victims() ? found : nullptr;
}

}  // namespace meseta
