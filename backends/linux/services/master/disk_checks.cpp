#include "backends/linux/services/master/disk_checks.hpp"

#include <algorithm>
#include <map>

#include "engine/base/closest.hpp"
#include "engine/base/try.hpp"
#include "engine/master/master.hpp"

namespace meseta {
namespace {

using FreeDisks = std::map<std::string, std::int64_t>;  // Megabytes, by hostname.

std::int64_t plain_disk_in(const Resources& resources) {
  return resources.unreserved()
             .filter([](const Resource& one) { return !one.disk && !one.revocable; })
             .disk()
             .milli /
         1'000;
}

// Of the agents that are offered. Of several with one hostname, the one with the most counts.
FreeDisks free_disks(const Master& master) {
  FreeDisks all;
  for (const Slot slot : master.agents().ordered()) {
    const AgentRecord& agent = master.agents()[slot];
    const Registry::Agent* const stored = master.registry().agent(agent.id);
    if (!agent.accounted || agent.state != AgentState::Registered || stored == nullptr ||
        stored->deactivated)
      continue;
    std::int64_t free = plain_disk_in(master.allocator()->total(agent.id));
    master.task_table().for_each(agent.tasks, [&](Slot task) {
      const TaskRecord& record = master.task_table()[task];
      if (!is_terminal(record.state) && record.info->resources)
        free -= plain_disk_in(*record.info->resources);
    });
    std::int64_t& most = all[agent.info->hostname.str()];
    most = std::max(most, free);
  }
  return all;
}

std::string advice_on_room(const FreeDisks& disks, const std::string& service,
                           const services::DataVolume& volume, bool has_others,
                           std::int64_t megabytes) {
  const auto roomiest = std::ranges::max_element(
      disks, {}, [&](const auto& one) { return one.first == volume.hostname ? -1 : one.second; });
  if (roomiest == disks.end() || roomiest->first == volume.hostname || roomiest->second < megabytes)
    return "no other agent has " + std::to_string(megabytes) + " MB";
  return roomiest->first + " has room: `meseta data move " + service +
         (has_others ? " --index " + std::to_string(volume.index) : "") + " --to " +
         roomiest->first + "`";
}

Result<void> check_growth(const services::ServiceSpec& spec, const services::Service& service,
                          FreeDisks& disks) {
  const std::int64_t wanted = spec.task.data.megabytes;
  for (const services::DataVolume& volume : service.volumes) {
    const auto free = disks.find(volume.hostname);
    if (volume.megabytes >= wanted || volume.index >= spec.terms.instances || free == disks.end())
      continue;
    const std::int64_t more = wanted - volume.megabytes;
    if (more > free->second) {
      return refuse(spec.name + ": volume " + std::to_string(volume.index) + " needs " +
                    std::to_string(more) + " MB more, and " + volume.hostname + " has " +
                    std::to_string(free->second) + " MB free; " +
                    advice_on_room(disks, spec.name, volume, service.volumes.size() > 1, wanted));
    }
    free->second -= more;
  }
  return {};
}

Result<void> check_target(const services::Change::Subject& subject,
                          const services::Service& service, const FreeDisks& disks) {
  const auto is_there = [&](const services::DataVolume& one) {
    return one.hostname == subject.to && subject.index.value_or(one.index) == one.index;
  };
  if (subject.to.empty() || disks.contains(subject.to) ||
      std::ranges::any_of(service.volumes, is_there))
    return {};
  std::vector<std::string> names;
  for (const auto& [hostname, free] : disks) names.push_back(hostname);
  const std::string near(closest(subject.to, names));
  return refuse("no active agent has the hostname '" + subject.to + "'; " +
                (near.empty() ? "see `meseta agents`" : "did you mean '" + near + "'?"));
}

}  // namespace

Result<void> check_disks(const services::Change& change, const services::State& state,
                         const Master& master) {
  if (master.allocator() == nullptr) return {};
  std::optional<FreeDisks> disks;  // Most changes do without this walk.
  for (const services::ServiceSpec& spec : change.stack.services) {
    const services::Service* const service = state.find(spec.name);
    if (service == nullptr || spec.task.data.megabytes <= service->target.task.data.megabytes)
      continue;
    if (!disks) disks = free_disks(master);
    TRY(check_growth(spec, *service, *disks));
  }
  for (const services::Change::Subject& subject : change.subjects) {
    const services::Service* const service = state.find(subject.name);
    if (service == nullptr || subject.to.empty()) continue;
    if (!disks) disks = free_disks(master);
    TRY(check_target(subject, *service, *disks));
  }
  return {};
}

}  // namespace meseta
