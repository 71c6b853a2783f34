#include "backends/sim/faults/victims.hpp"

#include <algorithm>
#include <numeric>
#include <string>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

std::vector<std::uint32_t> masters_by_name(const std::string& name, std::uint32_t masters) {
  if (name == FaultSpec::kLeader) return {};
  std::vector<std::uint32_t> all(masters);
  std::iota(all.begin(), all.end(), 0U);
  if (name == FaultSpec::kAllMasters) return all;
  std::erase_if(all, [&](std::uint32_t i) { return std::to_string(i) != name; });
  CHECK(!all.empty());
  return all;
}

std::vector<std::uint32_t> frameworks_by_name(const std::string& name,
                                              const std::vector<FrameworkSpec>& frameworks) {
  std::vector<std::uint32_t> called;
  std::uint32_t index = 0;
  for (const FrameworkSpec& framework : frameworks) {
    for (std::uint32_t i = 0; i < framework.count; ++i, ++index) {
      if (is_called(framework, i, name)) called.push_back(index);
    }
  }
  return called;
}

std::vector<std::uint32_t> agents_by_name(const std::string& name,
                                          const std::vector<AgentClass>& cluster) {
  std::vector<std::uint32_t> called;
  std::uint32_t first = 0;
  for (const AgentClass& agents : cluster) {
    const auto one = find_agent(agents, name);
    for (std::uint32_t i = 0; i < agents.count; ++i) {
      if (agents.name == name || one == i) called.push_back(first + i);
    }
    first += agents.count;
  }
  return called;
}

}  // namespace

Victims victims_of(const FaultSpec& fault, const Scenario& scenario, const Topology& topology) {
  CHECK(!fault.domain.empty() + !fault.agents.empty() + !fault.framework.empty() +
            !fault.master.empty() ==
        1);
  if (!fault.master.empty()) {
    return {Boot::Role::Master, masters_by_name(fault.master, scenario.policy.masters)};
  }
  if (!fault.framework.empty()) {
    return {Boot::Role::Scheduler, frameworks_by_name(fault.framework, scenario.frameworks)};
  }
  if (!fault.domain.empty()) return {Boot::Role::Agent, topology.in_domain(fault.domain)};
  return {Boot::Role::Agent, agents_by_name(fault.agents, scenario.cluster)};
}

}  // namespace meseta
