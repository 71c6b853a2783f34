// AllocationPolicy is the interface of policies that a module adds to the allocator.
//
// A policy can make three decisions, each independent of the others:
//
//     rank_client   the order among sibling roles, and among the frameworks of a role
//     rank_agent    the order of agents in an offer, and the agent that a demand gets
//     admits        whether a framework can be offered an agent at all
//
// Quotas, reservations, filters and constraints apply as they do without a policy.
//
// The allocator caches the policy's answers, and also calls the policy when it explains a decision.
// So an answer must depend only on the arguments. After the policy has returned an error, the
// allocator stops calling the policy and uses the default behavior.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>

#include "engine/base/int128.hpp"
#include "engine/base/result.hpp"
#include "engine/constraints/agent_facts.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resources.hpp"
#include "engine/resources/role_weight.hpp"

namespace meseta {

// A fraction with the value part / whole / weight. Ratios are compared exactly, without rounding.
struct Ratio {
  static constexpr std::int64_t kMax = kQuantityMax.milli;

  std::int64_t part = 0;   // The numerator, from -kMax to kMax.
  std::int64_t whole = 1;  // The denominator, from 1 to kMax.
  // The weight in thousandths. It has the same bounds as the weight of a role.
  std::int64_t weight_milli = kWeightMilliDefault;

  [[nodiscard]] bool valid() const {
    return -kMax <= part && part <= kMax && 1 <= whole && whole <= kMax &&
           kWeightMilliMin <= weight_milli && weight_milli <= kWeightMilliMax;
  }
  friend std::weak_ordering operator<=>(const Ratio& a, const Ratio& b) {
    if (a.whole == b.whole && a.weight_milli == b.weight_milli) return a.part <=> b.part;
    return Int128{a.part} * b.whole * b.weight_milli <=> Int128{b.part} * a.whole * a.weight_milli;
  }
};

// The sort key that a policy gives to a client or an agent. Ranks are compared lexicographically,
// key by key, and the smaller rank comes first. Each key must be valid().
struct Rank {
  static constexpr std::size_t kKeys = 4;

  std::array<Ratio, kKeys> keys{};

  friend std::weak_ordering operator<=>(const Rank& a, const Rank& b) {
    for (std::size_t i = 0; i < kKeys; ++i) {
      if (const auto order = a.keys[i] <=> b.keys[i]; order != 0) return order;
    }
    return std::weak_ordering::equivalent;
  }
};

// The role, or the framework in a role, that a policy is asked to rank. If a role such as `eng` has
// both frameworks and sub-roles, its frameworks compete with the sub-roles as one group, which is
// named `eng/.` and has the weight 1.
struct PolicyClient {
  std::string_view role;
  const Text* framework = nullptr;  // The framework's name. Null if a role is ranked.
  std::int64_t weight_milli = kWeightMilliDefault;
  const Quantities& held;     // The resources that the client uses or is offered.
  const Quantities& cluster;  // The cluster's total resources, from which shares are computed.
  Ratio share;                // The client's dominant share, divided by its weight.
};

struct PolicyAgent {
  const AgentFacts& facts;
  const Quantities& total;
};

// The task for which a policy ranks agents. It is one of the waiting tasks in a framework's demand.
struct PolicyTask {
  const Resources& resources;
  // The number of GPU cards over which the task's `gpus` are divided equally. 0 means that the task
  // asks for no particular number of cards.
  std::uint32_t cards = 0;
};

class AllocationPolicy {
 public:
  // Says which functions the policy implements. The allocator calls only the functions whose flag
  // is true.
  struct Decisions {
    bool rank_client = false;
    bool rank_agent = false;
    bool admits = false;
  };

  AllocationPolicy() = default;
  AllocationPolicy(const AllocationPolicy&) = delete;
  AllocationPolicy& operator=(const AllocationPolicy&) = delete;
  virtual ~AllocationPolicy() = default;

  [[nodiscard]] virtual Decisions decisions() const = 0;

  // Returns the rank of a role or a framework among its siblings. Among clients with equal ranks,
  // the least recently served client comes first.
  virtual Result<Rank> rank_client(const PolicyClient& client) { return Rank{{client.share}}; }

  // Returns the rank of an agent for placing `task`. `task` is null for offers to frameworks that
  // have no demand. Agents with equal ranks keep the order that they have without a policy.
  virtual Result<Rank> rank_agent(const PolicyAgent& /*agent*/, const Resources& /*free*/,
                                  const PolicyTask* /*task*/) {
    return Rank{};
  }

  virtual Result<bool> admits(const Text& /*role*/, const Text& /*framework*/,
                              const PolicyAgent& /*agent*/) {
    return true;
  }
};

// A factory for allocation policies. Each allocator gets its own policy object, so a master gets a
// new policy each time it becomes the leader.
class AllocationPolicyMaker {
 public:
  AllocationPolicyMaker() = default;
  AllocationPolicyMaker(const AllocationPolicyMaker&) = delete;
  AllocationPolicyMaker& operator=(const AllocationPolicyMaker&) = delete;
  virtual ~AllocationPolicyMaker() = default;

  // Returns a new policy, or null if the allocator should use its default behavior.
  [[nodiscard]] virtual std::unique_ptr<AllocationPolicy> make() const = 0;
};

}  // namespace meseta
