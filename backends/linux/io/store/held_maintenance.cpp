#include "backends/linux/io/store/held_maintenance.hpp"

#include <set>

#include "engine/registry/registry.hpp"

namespace meseta {

HeldMaintenance hold_maintenance(std::vector<Record>& records) {
  Registry registry({});
  std::set<Machine> down;
  for (Record& record : records) {
    registry.apply(record);
    if (const auto* const drain = std::get_if<AgentDraining>(&record)) {
      const AgentId agent = drain->agent;
      record = AgentDeactivated{agent};
    } else if (const auto* const downed = std::get_if<MachinesDown>(&record)) {
      down.insert(downed->machines.begin(), downed->machines.end());
    } else if (const auto* const back = std::get_if<MachinesUp>(&record)) {
      for (const Machine& machine : back->machines) down.erase(machine);
    }
  }
  std::erase_if(records, [](const Record& record) {
    return std::holds_alternative<AgentDrained>(record) ||
           std::holds_alternative<MachinesDown>(record);
  });
  HeldMaintenance held;
  for (const auto& [id, agent] : registry.agents()) {
    if (agent.drain) held.drains.push_back(agent.info->hostname.str());
  }
  for (const Machine& one : down)
    held.machines.push_back((one.hostname.empty() ? one.ip : one.hostname).str());
  return held;
}

}  // namespace meseta
