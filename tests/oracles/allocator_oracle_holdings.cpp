#include "tests/oracles/allocator_oracle_holdings.hpp"

#include <algorithm>
#include <set>

namespace meseta::oracles {

void OracleHoldings::add(const OracleClient& client, AgentId agent, const Resources& resources) {
  held_[agent][client] += resources;
}

void OracleHoldings::take(const OracleClient& client, AgentId agent, const Resources& resources) {
  Resources& left = held_.at(agent).at(client);
  left -= resources;
  if (left.empty()) held_.at(agent).erase(client);
}

bool OracleHoldings::held(AgentId agent, const Resource& volume) const {
  if (!held_.contains(agent)) return false;
  const auto& holders = held_.at(agent);
  const Resources sought(volume);
  return std::any_of(holders.begin(), holders.end(),
                     [&](const auto& holder) { return holder.second.contains(sought); });
}

Resources OracleHoldings::unheld(AgentId agent, const Resources& resources) const {
  return resources.filter([&](const Resource& r) { return !r.shared || !held(agent, r); });
}

// Shared volumes leave with the first holder, as the total has one use of each.
Resources OracleHoldings::free(AgentId agent, const Resources& total) const {
  if (!held_.contains(agent)) return total;
  Resources left = total;
  for (const auto& [client, resources] : held_.at(agent)) left.subtract_saturating(resources);
  return left;
}

Quantities OracleHoldings::sum(const Counts& counts) const {
  Quantities sum;
  for (const auto& [agent, holders] : held_) {
    std::set<Resource> volumes;
    for (const auto& [client, resources] : holders) {
      if (!counts(client)) continue;
      resources.for_each([&](Resource resource) {
        resource.uses = 1;
        if (resource.shared && !volumes.insert(resource).second) return;
        sum += Resources(resource).scalars();
      });
    }
  }
  return sum;
}

}  // namespace meseta::oracles
