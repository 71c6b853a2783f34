#include "engine/allocator/free_index.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <set>

#include "engine/base/choices.hpp"
#include "tests/oracles/demand_oracle.hpp"

namespace meseta::free_index_test {
namespace {

constexpr Site kSite("test.free_index");

// With few different CPUs the levels get trees of three tiers.
Resources drawn(std::uint64_t word, bool few) {
  const auto part = [&](std::uint64_t bound) {
    return static_cast<std::int64_t>(std::exchange(word, word / bound) % bound);
  };
  Resources all(Resource::of(KnownName::Cpus, {few ? 1000 * part(2) : part(9) << part(21)}));
  all.add(Resource::of(KnownName::Gpus, {few ? 0 : 700 * part(3) * part(14)}));
  all.add(Resource::of(KnownName::Mem, Quantity::whole(part(1000))));
  all.add(Resource::of(KnownName::Disk, Quantity::whole(part(1000))));
  return all;
}

RC_GTEST_PROP(FreeIndex, FindsEachAgentWithRoomOnceAndThePreferredFirst,
              (std::uint64_t seed, bool few, bool spread)) {
  const Choices choices(seed);
  const auto placement = spread ? PreferredPlacement::Spread : PreferredPlacement::Pack;
  FreeIndex index;
  std::map<AgentSlot, Resources> agents;
  for (std::uint64_t step = 0; step < 2000; ++step) {
    const auto agent = static_cast<AgentSlot>(choices.below(900, kSite, step, 0));
    const Resources some = drawn(choices.choose(kSite, step, 1), few);
    if (choices.below(step < 1400 ? 8 : 2, kSite, step, 2) == 0) {
      index.erase(agent);
      agents.erase(agent);
    } else {
      index.set(agent, agents[agent] = some);
    }
    if (step % 200 != 199) continue;
    const Resources needed = drawn(choices.choose(kSite, step, 3), few);
    std::multiset<AgentSlot> expected;
    for (const auto& [slot, free] : agents) {
      if (free.contains(needed)) expected.insert(slot);
    }
    std::multiset<AgentSlot> found;
    std::vector<std::pair<int, int>> ranks;
    index.search(needed, placement, seed, [&](AgentSlot slot) {
      found.insert(slot);
      ranks.push_back(oracles::rank_of(agents.at(slot), needed, placement));
      return false;
    });
    RC_ASSERT(found == expected);
    RC_ASSERT(std::is_sorted(ranks.begin(), ranks.end()));
  }
}

}  // namespace
}  // namespace meseta::free_index_test
