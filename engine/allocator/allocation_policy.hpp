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
// The allocator caches answers, and also asks when it explains a decision. So an answer must depend
// only on the arguments. After a refusal the policy is not asked again, and the defaults apply.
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

// The exact number part / whole / weight.
struct Ratio {
  static constexpr std::int64_t kMax = kQuantityMax.milli;

  std::int64_t part = 0;                            // From -kMax to kMax.
  std::int64_t whole = 1;                           // From 1 to kMax.
  std::int64_t weight_milli = kWeightMilliDefault;  // As the weight of a role.

  [[nodiscard]] bool valid() const {
    return -kMax <= part && part <= kMax && 1 <= whole && whole <= kMax &&
           kWeightMilliMin <= weight_milli && weight_milli <= kWeightMilliMax;
  }
  friend std::weak_ordering operator<=>(const Ratio& a, const Ratio& b) {
    if (a.whole == b.whole && a.weight_milli == b.weight_milli) return a.part <=> b.part;
    return Int128{a.part} * b.whole * b.weight_milli <=> Int128{b.part} * a.whole * a.weight_milli;
  }
};

// A place in an order. Smaller comes first, and a key counts only if those before it are equal.
// Each key must be valid().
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

// A role, or a framework in a role. If a role such as `eng` has both frameworks and roles below it,
// its frameworks together are ranked as the role `eng/.` with the weight 1.
struct PolicyClient {
  std::string_view role;
  const Text* framework = nullptr;  // Its name. Null for a role.
  std::int64_t weight_milli = kWeightMilliDefault;
  const Quantities& held;     // Offered or in use.
  const Quantities& cluster;  // The totals that count for shares.
  Ratio share;                // The dominant share, divided by the weight.
};

struct PolicyAgent {
  const AgentFacts& facts;
  const Quantities& total;
};

// One task of a demand.
struct PolicyTask {
  const Resources& resources;
  std::uint32_t cards = 0;  // Its `gpus` are equal parts of so many cards. 0: any cards.
};

class AllocationPolicy {
 public:
  // Which functions are called.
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

  // If ranks are equal, the least recently served client comes first.
  virtual Result<Rank> rank_client(const PolicyClient& client) { return Rank{{client.share}}; }

  // `task` is null for ordinary offers. Equal ranks keep the order that they have without a policy.
  virtual Result<Rank> rank_agent(const PolicyAgent& /*agent*/, const Resources& /*free*/,
                                  const PolicyTask* /*task*/) {
    return Rank{};
  }

  virtual Result<bool> admits(const Text& /*role*/, const Text& /*framework*/,
                              const PolicyAgent& /*agent*/) {
    return true;
  }
};

// Each allocator, and so each term of a leading master, gets a policy of its own.
class AllocationPolicyMaker {
 public:
  AllocationPolicyMaker() = default;
  AllocationPolicyMaker(const AllocationPolicyMaker&) = delete;
  AllocationPolicyMaker& operator=(const AllocationPolicyMaker&) = delete;
  virtual ~AllocationPolicyMaker() = default;

  // Null: the defaults apply.
  [[nodiscard]] virtual std::unique_ptr<AllocationPolicy> make() const = 0;
};

}  // namespace meseta
