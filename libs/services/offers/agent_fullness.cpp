#include "services/offers/agent_fullness.hpp"

#include <algorithm>

namespace meseta::services {

namespace {

struct TakenAmount {
  std::int64_t taken = 0;
  std::int64_t total = 0;
};

std::vector<TakenAmount> taken_amounts(const std::vector<AgentCapacity>& agents, KnownName name) {
  std::int64_t most = 0;
  for (const AgentCapacity& agent : agents) most = std::max(most, agent.offered.get(name).milli);
  std::vector<TakenAmount> amounts;
  amounts.reserve(agents.size());
  for (const AgentCapacity& agent : agents) {
    const std::int64_t total = agent.total.empty() ? most : agent.total.get(name).milli;
    amounts.push_back({std::max<std::int64_t>(total - agent.offered.get(name).milli, 0), total});
  }
  return amounts;
}

std::uint32_t millionths_of(std::int64_t part, std::int64_t whole) {
  __extension__ using Wide = __int128;
  return whole <= 0 ? 0 : static_cast<std::uint32_t>(Wide{part} * 1'000'000 / whole);
}

}  // namespace

std::vector<std::uint32_t> fullness_of(const std::vector<AgentCapacity>& agents,
                                       std::uint32_t megabytes) {
  const std::vector<TakenAmount> disk = taken_amounts(agents, KnownName::Disk);
  const std::vector<TakenAmount> cpus = taken_amounts(agents, KnownName::Cpus);
  const std::vector<TakenAmount> memory = taken_amounts(agents, KnownName::Mem);
  std::int64_t most_data = 0;
  for (const TakenAmount& one : disk) most_data = std::max(most_data, one.taken);
  most_data += std::int64_t{megabytes} * 1'000;
  std::vector<std::uint32_t> fullness;
  fullness.reserve(agents.size());
  for (std::size_t i = 0; i < agents.size(); ++i) {
    fullness.push_back(millionths_of(disk[i].taken, most_data) +
                       std::max(millionths_of(cpus[i].taken, cpus[i].total),
                                millionths_of(memory[i].taken, memory[i].total)));
  }
  return fullness;
}

}  // namespace meseta::services
