// FreeIndex is an index of agents by their free resources. It finds the agents with enough free
// capacity for a task.
//
// Agents with similar amounts of free GPUs and CPUs form a level. The levels are sorted by these
// amounts. So the fullest suitable agent is in the first level that has a suitable agent, and the
// emptiest agent is in the last level. Each level has a tree whose inner nodes store the maximum
// amounts below them, so that a search skips agents that lack memory or disk:
//
//     level: 1 GPU, 8 to 10 CPUs          (max of all)
//                                        /      |      \.
//                                     (max)   (max)   (max)        16 children each
//                                      /|\     /|\     /|\.
//                                     agents, in no order
//
// Within a level, the free CPUs differ by at most 25%, and the free GPUs by less than one card. An
// update reads one group of 16 nodes in each tier of the tree, and usually only in the lowest tier.
// Each agent takes 29 bytes.
//
// The index only preselects agents. The caller must still check that the task fits on each agent
// that a search returns.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/allocator/filters.hpp"
#include "engine/demand/role_demand.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class FreeIndex {
 public:
  // Adds an agent to the index, or updates its free resources.
  void set(AgentSlot agent, const Resources& free);
  void erase(AgentSlot agent);  // Removes the agent. Does nothing if the agent is not in the index.

  // Calls `take(agent)` for each agent that may have enough free capacity for `needed`, until a
  // call returns true. The agents that `placement` prefers come first. `take` must not change the
  // index. With PreferredPlacement::Spread, `turn` rotates the starting point among agents with
  // similar free resources.
  template <class Take>
  void search(const Resources& needed, PreferredPlacement placement, std::uint64_t turn,
              Take&& take) const {
    const Amounts least = amounts_of(needed);
    const bool spread = placement == PreferredPlacement::Spread;
    // A task that needs no GPUs always prefers the agents with the fewest free GPUs.
    const bool most_gpus_first = spread && least[kGpus] > 0;
    for (std::uint64_t rows = rows_ >> gpu_step(least) << gpu_step(least); rows != 0;) {
      const unsigned row = take_bit(rows, most_gpus_first);
      for (std::uint64_t steps = steps_[row] >> cpu_step(least) << cpu_step(least); steps != 0;) {
        const Level& level = levels_[row * kCpuSteps + take_bit(steps, spread)];
        if (!covers(level.tiers.back().front(), least)) continue;
        const std::size_t size = level.agents.size();
        const std::size_t from = spread ? turn % size : 0;
        const std::size_t top = level.tiers.size() - 1;
        if (descend(level, {least, from, size}, top, 0, take)) return;
        if (from > 0 && descend(level, {least, 0, from}, top, 0, take)) return;
      }
    }
  }

 private:
  // In this order: thousandths of CPUs, thousandths of GPUs, MB of memory and MB of disk.
  using Amounts = std::array<std::int32_t, 4>;
  static constexpr std::size_t kCpus = 0;
  static constexpr std::size_t kGpus = 1;
  static constexpr unsigned kCpuSteps = 64;
  static constexpr unsigned kGpuSteps = 17;
  static constexpr unsigned kGroupBits = 4;
  static constexpr std::size_t kGroup = 1U << kGroupBits;

  struct Level {
    std::vector<AgentSlot> agents;
    // The tree of maximum amounts. Tier 0 has the free amounts of each agent. Each higher tier has
    // the maximum of each group of kGroup nodes in the tier below, and the top tier has a single
    // node.
    std::vector<std::vector<Amounts>> tiers;
  };
  struct Place {
    std::uint32_t level = kNoSlot;
    std::uint32_t position = 0;
  };
  struct Query {
    const Amounts& least;
    // The search covers the positions in Level::agents from `from` up to, but not including, `to`.
    std::size_t from;
    std::size_t to;
  };

  static Amounts amounts_of(const Resources& resources);
  static unsigned cpu_step(const Amounts& amounts);
  static unsigned gpu_step(const Amounts& amounts);
  static bool covers(const Amounts& a, const Amounts& b) {
    return ((a[0] - b[0]) | (a[1] - b[1]) | (a[2] - b[2]) | (a[3] - b[3])) >= 0;
  }
  static unsigned take_bit(std::uint64_t& bits, bool highest) {
    const auto bit =
        static_cast<unsigned>(highest ? 63 - std::countl_zero(bits) : std::countr_zero(bits));
    bits &= ~(std::uint64_t{1} << bit);
    return bit;
  }
  static void write(Level& level, std::size_t position, const Amounts& amounts);
  static void grow(Level& level);

  template <class Take>
  static bool descend(const Level& level, const Query& query, std::size_t tier, std::size_t node,
                      Take& take) {
    if (tier == 0) return node >= query.from && node < query.to && take(level.agents[node]);
    const std::vector<Amounts>& below = level.tiers[tier - 1];
    const std::size_t shift = (tier - 1) * kGroupBits;
    const std::size_t end = std::min(node * kGroup + kGroup, ((query.to - 1) >> shift) + 1);
    for (std::size_t i = std::max(node * kGroup, query.from >> shift); i < end; ++i) {
      if (covers(below[i], query.least) && descend(level, query, tier - 1, i, take)) return true;
    }
    return false;
  }

  // The levels, at the index gpu_step() * kCpuSteps + cpu_step(). Empty until the first agent is
  // added.
  std::vector<Level> levels_;
  std::vector<Place> places_;  // The level and position of each agent, by agent slot.
  // For each GPU step, a bit mask of the CPU steps whose level has agents.
  std::array<std::uint64_t, kGpuSteps> steps_{};
  std::uint64_t rows_ = 0;  // A bit mask of the GPU steps that have agents.
};

}  // namespace meseta
