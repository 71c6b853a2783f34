#include "services/network/peer_liveness.hpp"

#include <algorithm>
#include <utility>

namespace meseta::services {

PeerLiveness::PeerLiveness(Agents silent) : silent_(std::move(silent)) {
  for (const std::uint64_t agent : silent_) misses_[agent] = kMissesMax;
}

void PeerLiveness::count_round(const Agents& missed) {
  std::erase_if(misses_, [&](const auto& one) { return !missed.contains(one.first); });
  silent_.clear();
  for (const std::uint64_t agent : missed) {
    int& misses = misses_[agent];
    misses = std::min(misses + 1, kMissesMax);
    if (misses == kMissesMax) silent_.insert(agent);
  }
}

std::vector<NetworkEntry::Member> targets_of(const NetworkEntry& entry,
                                             const PeerLiveness::Agents& silent) {
  std::vector<NetworkEntry::Member> targets = entry.members;
  std::erase_if(targets, [](const NetworkEntry::Member& one) { return !one.serves; });
  const auto is_silent = [&](const NetworkEntry::Member& one) {
    return silent.contains(one.agent);
  };
  if (!std::ranges::all_of(targets, is_silent)) std::erase_if(targets, is_silent);
  return targets;
}

}  // namespace meseta::services
