#include "backends/linux/services/master/stranded_data.hpp"

#include <algorithm>

#include "api/codec/ids.hpp"
#include "api/framework_codec.hpp"
#include "engine/master/master.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

// Returns true if `agent`, which has the hostname of `place`, may hold the data. Comparing ids is
// not enough: a machine that has joined again has a new agent id, which the scheduler learns only
// when it is offered the volume.
bool holds_place(const Master& master, AgentId agent, const DataPlace& place) {
  if (place.volume.empty() || api::FrameworkCodec::agent_id_of(to_string(agent)) == place.agent)
    return true;
  const Slot slot = master.agents().find(agent);
  // The master does not know the volumes of a disconnected agent, so assume that it has the data.
  if (slot == kNoSlot || !master.agents()[slot].accounted) return true;
  bool found = false;
  master.allocator()->total(agent).for_each([&](const Resource& disk) {
    found = found || (disk.persistent_volume() && disk.disk->persistence_id.view() == place.volume);
  });
  return found;
}

}  // namespace

std::vector<DataPlace> places_of(const services::Service& service) {
  std::vector<DataPlace> places;
  for (const services::DataVolume& one : service.volumes) {
    if (one.phase == services::DataVolume::Phase::Ready)
      places.push_back({one.index, one.id, one.hostname, one.agent});
  }
  for (const services::Binding& one : service.bindings) {
    if (one.used) places.push_back({one.index, "", one.hostname, one.agent});
  }
  const services::PathHome& home = service.path_home;
  if (home.used && !home.hostname.empty() && service.bindings.empty())
    places.push_back({.hostname = home.hostname});
  return places;
}

std::string data_recovery_advice(bool has_accounts) {
  return std::string("The files stay on that machine. To get them back, ") +
         (has_accounts ? "run `meseta leave --force` there unless it has already left, and then "
                         "`meseta join` with a new token from `meseta machine token`."
                       : "stop its agent, run `meseta agent --recover cleanup` with the agent's "
                         "--work-dir, and start the agent again.");
}

bool StrandedData::is_stranded(const DataPlace& place) {
  const Registry& registry = master_.registry();
  // Data on a machine that is down for maintenance are not stranded, because its agent registers
  // again when the maintenance ends. A down machine that is listed only by IP address might be this
  // machine.
  const auto is_its_machine = [&](const Machine& one) {
    return one.hostname.empty() || equals_ignoring_case(one.hostname.view(), place.hostname);
  };
  if (std::ranges::any_of(registry.maintenance().down(), is_its_machine)) return false;
  if (agents_.empty()) {
    for (const auto& [id, agent] : registry.agents())
      agents_.emplace(agent.info->hostname.view(), id);
  }
  const auto [first, last] = agents_.equal_range(place.hostname);
  return std::none_of(first, last,
                      [&](const auto& one) { return holds_place(master_, one.second, place); });
}

std::vector<std::string> StrandedData::problems_of(const NamespaceView& view) {
  std::vector<std::string> problems;
  for (const auto& service : view.services) {
    const services::ServiceStatus& status = service->status;
    for (const DataPlace& place : service->places) {
      const bool is_in_use = place.index < status.wanted && status.healthy >= status.wanted;
      if (is_in_use || !is_stranded(place)) continue;
      const std::string index = std::to_string(place.index);
      problems.push_back(
          (place.volume.empty() ? "the host folder" : "volume " + index) + " of " + status.name +
          " is on " + place.hostname + ", whose agent was removed from the cluster. " +
          data_recovery_advice(has_accounts_) + " If the machine is lost, `meseta data forget " +
          status.name + " --index " + index + "` abandons the data.");
    }
  }
  return problems;
}

}  // namespace meseta
