#include "engine/allocator/free_index.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

// Converts resources to 32-bit amounts. Free and needed resources are rounded and clamped in the
// same way, so the conversion never hides an agent that has enough free capacity.
FreeIndex::Amounts FreeIndex::amounts_of(const Resources& resources) {
  const auto limited = [](std::int64_t amount) {
    return static_cast<std::int32_t>(std::min<std::int64_t>(amount, INT32_MAX));
  };
  return {limited(resources.cpus().milli), limited(resources.gpus().milli),
          limited(resources.mem().milli / 1000), limited(resources.disk().milli / 1000)};
}

// Returns the bucket for the amount of CPUs. Bucket 0 is for less than 0.064 CPUs. Above that, each
// doubling of the amount is divided into four buckets.
unsigned FreeIndex::cpu_step(const Amounts& amounts) {
  const auto milli = static_cast<std::uint32_t>(amounts[kCpus]);
  const auto bits = static_cast<unsigned>(std::bit_width(milli));
  if (bits < 7) return 0;
  return std::min(4 * (bits - 7) + (milli >> (bits - 3) & 3U) + 1, kCpuSteps - 1);
}

unsigned FreeIndex::gpu_step(const Amounts& amounts) {
  return std::min((static_cast<unsigned>(amounts[kGpus]) + 999) / 1000, kGpuSteps - 1);
}

// Stores the amounts at a position of the level's lowest tier, and updates the maximums in the
// tiers above. An unused position must be set to zero amounts.
void FreeIndex::write(Level& level, std::size_t position, const Amounts& amounts) {
  Amounts value = amounts;
  for (std::size_t tier = 0;; ++tier, position /= kGroup) {
    std::vector<Amounts>& nodes = level.tiers[tier];
    const Amounts before = std::exchange(nodes[position], value);
    if (before == value || tier + 1 == level.tiers.size()) return;
    // For each resource in which this node was below its group's maximum, another node still has
    // that maximum.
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

// Extends the level's tree so that it can hold one more agent. The size of each tier except the top
// tier is a multiple of kGroup.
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

// The last agent of the level is moved into the position of the removed agent.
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
