#include "backends/linux/services/master/disk_checks.hpp"

#include <algorithm>
#include <map>

#include "engine/base/closest.hpp"
#include "engine/base/try.hpp"
#include "engine/master/master.hpp"

namespace meseta {
namespace {

// The free disk space in megabytes, keyed by the agent's hostname.
using FreeDisks = std::map<std::string, std::int64_t>;

std::int64_t plain_disk_in(const Resources& resources) {
  return resources.unreserved()
             .filter([](const Resource& one) { return !one.disk && !one.revocable; })
             .disk()
             .milli /
         1'000;
}

// Returns the free disk space of the agents that are connected and active. If several agents have
// the same hostname, the largest value is used.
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

std::string advice_on_space(const FreeDisks& disks, const std::string& service,
                            const services::DataVolume& volume, bool has_others,
                            std::int64_t megabytes) {
  const auto roomiest = std::ranges::max_element(
      disks, {}, [&](const auto& one) { return one.first == volume.hostname ? -1 : one.second; });
  if (roomiest == disks.end() || roomiest->first == volume.hostname || roomiest->second < megabytes)
    return "no other agent has " + std::to_string(megabytes) + " MB free";
  return roomiest->first + " has enough space: `meseta data move " + service +
         (has_others ? " --index " + std::to_string(volume.index) : "") + " --to " +
         roomiest->first + "`";
}

// Checks that each volume of the service can grow to its new size, and subtracts the growth from
// `disks`. Returns the total growth in megabytes.
Result<std::int64_t> check_growth(const services::ServiceSpec& spec,
                                  const services::Service& service, FreeDisks& disks) {
  std::int64_t sum = 0;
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
                    advice_on_space(disks, spec.name, volume, service.volumes.size() > 1, wanted));
    }
    free->second -= more;
    sum += more;
  }
  return sum;
}

// Returns the megabytes of disk that are reserved for `role` and the roles below it. Offers also
// count against a quota, but they are left out here because they are temporary and the scheduler
// waits for them to end.
std::int64_t disk_reserved_below(const Master& master, std::string_view role) {
  std::int64_t milli = 0;
  for (const Slot slot : master.agents().ordered()) {
    const AgentRecord& agent = master.agents()[slot];
    if (!agent.accounted) continue;
    master.allocator()->total(agent.id).reserved().for_each([&](const Resource& one) {
      const std::string_view reserved_role = one.reservations->back().role.view();
      if (reserved_role.starts_with(role) &&
          (reserved_role.size() == role.size() || reserved_role[role.size()] == '/'))
        milli += Resources(one).disk().milli;
    });
  }
  return milli / 1'000;
}

// Checks that the quotas of `own_role` and its ancestors allow `wanted` more megabytes of disk.
// `needs` is the beginning of the error message.
Result<void> check_role_disk(const Master& master, const std::string& own_role, std::int64_t wanted,
                             const std::string& needs) {
  Result<void> fits;
  master.allocator()->quotas().for_each_over(
      Text(own_role), [&](const Text& role, const Quota& quota) {
        const Quantity limit = quota.limits.get(KnownName::Disk);
        if (limit == Limits::kUnlimited || !fits) return;
        const std::int64_t left = limit.milli / 1'000 - disk_reserved_below(master, role.view());
        if (left >= wanted) return;
        fits = refuse(needs + "the quota of the role '" + role.str() + "' leaves only " +
                      std::to_string(std::max<std::int64_t>(left, 0)) +
                      " MB; an operator can raise its disk limit");
      });
  return fits;
}

// Checks that the limits of the namespace's teams allow `wanted` more megabytes of disk. `needs` is
// the beginning of the error message.
Result<void> check_team_disk(const Master& master, const std::string& space, std::int64_t wanted,
                             const std::string& needs) {
  for (const TeamUse& team : master.team_use()) {
    if (!team.terms.has_framework("", space)) continue;
    for (const auto& [name, limit] : team.terms.limits) {
      const std::int64_t left = limit.without(team.used.get(name)).milli / 1'000;
      if (name != ResourceName(KnownName::Disk) || left >= wanted) continue;
      return refuse(needs + "the limit of the team " + team.terms.name.str() + " leaves only " +
                    std::to_string(left) + " MB; an admin can raise it");
    }
  }
  return {};
}

// Checks that there is space for an import. An import needs space for a whole new volume, because
// the existing volume is kept as an old copy.
Result<void> check_import(const services::Change::Subject& subject,
                          const services::Service& service, const FreeDisks& disks,
                          const Master& master, const std::string& space) {
  const auto volume = std::ranges::find_if(service.volumes, [&](const auto& one) {
    return subject.index ? *subject.index == one.index : service.volumes.size() == 1;
  });
  if (volume == service.volumes.end()) return {};
  const std::int64_t wanted = std::max(subject.archive.megabytes, volume->megabytes);
  const std::string needs =
      service.name + ": the import needs a new volume of " + std::to_string(wanted) + " MB, and ";
  if (const auto free = disks.find(volume->hostname);
      free != disks.end() && free->second < wanted) {
    return refuse(needs + volume->hostname + " has " + std::to_string(free->second) + " MB free; " +
                  advice_on_space(disks, service.name, *volume, service.volumes.size() > 1,
                                  wanted + volume->megabytes));
  }
  TRY(check_team_disk(master, space, wanted, needs));
  return check_role_disk(master, volume->role, wanted, needs);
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
                         const Master& master, const std::string& space) {
  if (master.allocator() == nullptr) return {};
  std::int64_t all_growth = 0;
  std::map<std::string, std::int64_t> growth_of_roles;
  // Computed only when needed, because it visits all agents and most changes do not need it.
  std::optional<FreeDisks> disks;
  for (const services::ServiceSpec& spec : change.stack.services) {
    const services::Service* const service = state.find(spec.name);
    if (service == nullptr || spec.task.data.megabytes <= service->target.task.data.megabytes)
      continue;
    if (!disks) disks = free_disks(master);
    const auto growth = check_growth(spec, *service, *disks);
    TRY(growth);
    if (*growth == 0) continue;
    const auto needs = [&](std::int64_t megabytes) {
      return spec.name + ": the volumes need " + std::to_string(megabytes) + " MB more, and ";
    };
    all_growth += *growth;
    TRY(check_team_disk(master, space, all_growth, needs(all_growth)));
    const std::int64_t of_role = growth_of_roles[spec.task.role] += *growth;
    TRY(check_role_disk(master, spec.task.role, of_role, needs(of_role)));
  }
  for (const services::Change::Subject& subject : change.subjects) {
    const services::Service* const service = state.find(subject.name);
    if (service == nullptr || (subject.to.empty() && subject.archive.megabytes == 0)) continue;
    if (!disks) disks = free_disks(master);
    TRY(subject.to.empty() ? check_import(subject, *service, *disks, master, space)
                           : check_target(subject, *service, *disks));
  }
  return {};
}

}  // namespace meseta
