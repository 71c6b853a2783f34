#include "engine/allocator/free_index.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

// Rounding and limiting both sides of a comparison alike never hides an agent with room.
FreeIndex::Amounts FreeIndex::amounts_of(const Resources& resources) {
  const auto limited = [](std::int64_t amount) {
    return static_cast<std::int32_t>(std::min<std::int64_t>(amount, INT32_MAX));
  };
  return {limited(resources.cpus().milli), limited(resources.gpus().milli),
          limited(resources.mem().milli / 1000), limited(resources.disk().milli / 1000)};
}

// Four steps from each power of two to the next, from 0.064 CPUs on.
unsigned FreeIndex::cpu_step(const Amounts& amounts) {
  const auto milli = static_cast<std::uint32_t>(amounts[kCpus]);
  const auto bits = static_cast<unsigned>(std::bit_width(milli));
  if (bits < 7) return 0;
  return std::min(4 * (bits - 7) + (milli >> (bits - 3) & 3U) + 1, kCpuSteps - 1);
}

unsigned FreeIndex::gpu_step(const Amounts& amounts) {
  return std::min((static_cast<unsigned>(amounts[kGpus]) + 999) / 1000, kGpuSteps - 1);
}

// Unused positions have the amounts 0.
void FreeIndex::write(Level& level, std::size_t position, const Amounts& amounts) {
  Amounts value = amounts;
  for (std::size_t tier = 0;; ++tier, position /= kGroup) {
    std::vector<Amounts>& nodes = level.tiers[tier];
    const Amounts before = std::exchange(nodes[position], value);
    if (before == value || tier + 1 == level.tiers.size()) return;
    // Where the node was not the largest of its group, the largest is still there.
    const Amounts above = level.tiers[tier + 1][position / kGroup];
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (before[i] < above[i]) value[i] = std::max(value[i], above[i]);
    }
    const Amounts* const group = &nodes[position / kGroup * kGroup];
    for (std::size_t member = 0; member < kGroup && !covers(value, above); ++member) {
      for (std::size_t i = 0; i < value.size(); ++i)
        value[i] = std::max(value[i], group[member][i]);
    }
  }
}

// Makes room for one more agent. All tiers but the top have whole groups.
void FreeIndex::grow(Level& level) {
  if (level.tiers.empty()) level.tiers.emplace_back(1);
  std::size_t needed = level.agents.size() + 1;
  for (std::size_t tier = 0; level.tiers[tier].size() < needed; ++tier) {
    if (tier + 1 == level.tiers.size()) {
      const Amounts most = level.tiers[tier].front();
      level.tiers.push_back({most});
    }
    needed = (needed + kGroup - 1) / kGroup;
    level.tiers[tier].resize(needed * kGroup);
  }
}

void FreeIndex::set(AgentSlot agent, const Resources& free) {
  if (levels_.empty()) levels_.resize(std::size_t{kGpuSteps} * kCpuSteps);
  if (places_.size() <= agent) places_.resize(agent + 1);
  const Amounts amounts = amounts_of(free);
  const unsigned row = gpu_step(amounts);
  const unsigned step = cpu_step(amounts);
  const std::uint32_t number = row * kCpuSteps + step;
  Level& level = levels_[number];
  if (places_[agent].level != number) {
    erase(agent);
    grow(level);
    places_[agent] = {number, static_cast<std::uint32_t>(level.agents.size())};
    level.agents.push_back(agent);
    steps_[row] |= std::uint64_t{1} << step;
    rows_ |= std::uint64_t{1} << row;
  }
  write(level, places_[agent].position, amounts);
}

// The last agent of the level takes the place.
void FreeIndex::erase(AgentSlot agent) {
  if (agent >= places_.size() || places_[agent].level == kNoSlot) return;
  const Place place = std::exchange(places_[agent], {});
  Level& level = levels_[place.level];
  const std::size_t last = level.agents.size() - 1;
  if (place.position != last) {
    const AgentSlot moved = level.agents[place.position] = level.agents[last];
    places_[moved].position = place.position;
    write(level, place.position, level.tiers.front()[last]);
  }
  write(level, last, {});
  level.agents.pop_back();
  if (last > 0) return;
  const std::uint32_t row = place.level / kCpuSteps;
  steps_[row] &= ~(std::uint64_t{1} << (place.level % kCpuSteps));
  if (steps_[row] == 0) rows_ &= ~(std::uint64_t{1} << row);
}

}  // namespace meseta
