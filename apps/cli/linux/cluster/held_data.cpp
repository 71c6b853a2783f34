#include "cli/linux/cluster/held_data.hpp"

#include <algorithm>

#include "backends/linux/services/common/status_json.hpp"
#include "backends/linux/services/master/stranded_data.hpp"
#include "cli/linux/cluster/agent_resources.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

std::string HeldData::line() const {
  const std::string place = " on " + volume.hostname;
  const std::string size = " (" + readable_amount("disk", volume.megabytes) + ")";
  if (service.empty()) return "the volume " + volume.id + place + size;
  const std::string owner = (space.empty() ? "" : space + "/") + service + ": ";
  if (is_folder()) return owner + "its host folder" + place;
  return owner + (volume.state == "old" ? "an old copy of " : "") + "volume " +
         std::to_string(volume.index) + place + size +
         (folders.empty() ? "" : ", which contains " + folders);
}

std::vector<HeldData> volumes_of(const std::string& space, const services::ServiceStatus& service) {
  std::vector<HeldData> all;
  all.reserve(service.volumes.size());
  std::string folders;
  for (const services::FolderStatus& one : service.folders) {
    const std::string& name = one.source.empty() ? one.name : one.source;
    if (!name.empty()) folders += (folders.empty() ? "" : ", ") + name;
  }
  for (const services::VolumeStatus& volume : service.volumes)
    all.push_back({space, service.name, volume, service.volumes.size() > 1, folders});
  return all;
}

Result<std::vector<HeldData>> data_of_namespaces(const MasterQuery& master) {
  MasterQuery own = master.copy();
  std::vector<HeldData> all;
  const auto page = own.get("/services", "instances=false");
  if (!page && own.status() == 404) return all;
  TRY(page);
  for (const Json space : list_in(*page, "namespaces")) {
    const std::string name = text_in(space, "namespace");
    for (const Json service : list_in(space, "services"))
      std::ranges::move(volumes_of(name, status_from(service)), std::back_inserter(all));
    for (const Json folder : list_in(space, "host_folders")) {
      all.push_back({name,
                     text_in(folder, "service"),
                     {.index = static_cast<std::uint32_t>(integer_in(folder, "index").value_or(0)),
                      .hostname = text_in(folder, "hostname")}});
    }
  }
  return all;
}

Result<std::vector<HeldData>> data_on(const MasterQuery& master, const KnownAgent& agent) {
  auto all = data_of_namespaces(master);
  TRY(all);
  std::erase_if(*all, [&](const HeldData& one) { return one.volume.hostname != agent.hostname; });
  if (!json_at(agent.entry, "reserved_resources_full")) return all;
  // Several agents can have the same hostname, so keep only the volumes that this agent's own entry
  // in /slaves lists.
  const auto volumes = volumes_on(agent);
  TRY(volumes);
  std::erase_if(*all, [&](const HeldData& one) {
    return !one.is_folder() && std::ranges::count(*volumes, one.volume.id, &KnownVolume::id) == 0;
  });
  for (const KnownVolume& volume : *volumes) {
    if (std::ranges::any_of(*all, [&](const auto& one) { return one.volume.id == volume.id(); }))
      continue;
    const auto megabytes = static_cast<std::uint32_t>(volume.resource.scalar.milli / 1'000);
    all->push_back(
        {.volume = {.id = volume.id(), .hostname = agent.hostname, .megabytes = megabytes}});
  }
  return all;
}

Loss loss_of_agent(const MasterQuery& master, const KnownAgent& agent, const std::string& action,
                   bool moves_data) {
  Loss loss{.action = action, .consequence = "takes the following out of the cluster"};
  if (!list_in(agent.entry, "used_resources_full").empty())
    loss.other_items.push_back("the tasks that run on " + agent.hostname);
  const auto held = data_on(master, agent);
  if (!held) loss.incomplete_reason = held.error().message;
  for (const HeldData& one : held.value_or(std::vector<HeldData>())) {
    const bool can_move = one.is_current() && is_connected(agent.entry);
    if (can_move && moves_data) continue;
    loss.data.push_back(one.line());
    if (can_move) loss.alternative = advice_to_move_data(agent.hostname);
  }
  if (!loss.data.empty())
    loss.recovery_advice = data_recovery_advice(master.copy().get("/machines").has_value());
  return loss;
}

std::string advice_to_move_data(const std::string& hostname) {
  return "To keep the volumes of services in the cluster, first run `meseta drain " + hostname +
         " --move-data`.";
}

}  // namespace meseta::cli
