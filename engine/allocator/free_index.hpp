// FreeIndex is the index of agents by their free resources. It finds those with room for a task.
//
// Agents with about as many free GPUs and CPUs form a level. The levels are in order, so the
// tightest agent is in the first level that has one with room, and the emptiest in the last. Each
// level has a tree of the greatest amounts, which leads past agents that lack memory or disk:
//
//     level: 1 GPU, 8 to 10 CPUs          (most of all)
//                                        /      |      \.
//                                    (most)  (most)  (most)       16 below each
//                                     /|\     /|\     /|\.
//                                    agents, in no order
//
// A step of CPUs is at most a quarter wide, a step of GPUs one card. An update reads one group of
// each tier, usually only the lowest. An agent takes 29 bytes.
//
// The result is a guess: an agent that it does not exclude can still have no room.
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
  // Adds or changes an agent.
  void set(AgentSlot agent, const Resources& free);
  void erase(AgentSlot agent);  // It need not be in the index.

  // Calls `take(agent)` for the agents that may have room for `needed`, the preferred ones first,
  // until it returns true. `take` must not change the index. With Spread, `turn` chooses where in a
  // level the search begins.
  template <class Take>
  void search(const Resources& needed, PreferredPlacement placement, std::uint64_t turn,
              Take&& take) const {
    const Amounts least = amounts_of(needed);
    const bool spread = placement == PreferredPlacement::Spread;
    // A task without GPUs always prefers the agents with the fewest.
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
  using Amounts = std::array<std::int32_t, 4>;  // Thousandths of CPUs and GPUs, memory and disk.
  static constexpr std::size_t kCpus = 0;
  static constexpr std::size_t kGpus = 1;
  static constexpr unsigned kCpuSteps = 64;
  static constexpr unsigned kGpuSteps = 17;
  static constexpr unsigned kGroupBits = 4;
  static constexpr std::size_t kGroup = 1U << kGroupBits;

  struct Level {
    std::vector<AgentSlot> agents;
    // The amounts of the agents, then the greatest of each group, and so on up to a single one.
    std::vector<std::vector<Amounts>> tiers;
  };
  struct Place {
    std::uint32_t level = kNoSlot;
    std::uint32_t position = 0;
  };
  struct Query {
    const Amounts& least;
    std::size_t from;  // Positions in the level.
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

  std::vector<Level> levels_;  // By step of GPUs, then of CPUs. Empty before the first agent.
  std::vector<Place> places_;  // By agent.
  std::array<std::uint64_t, kGpuSteps> steps_{};  // A bit for each level with agents.
  std::uint64_t rows_ = 0;                        // A bit for each step of GPUs with agents.
};

}  // namespace meseta
