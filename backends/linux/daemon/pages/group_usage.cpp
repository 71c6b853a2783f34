#include "backends/linux/daemon/pages/group_usage.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

namespace {

template <class... Fields>
void add_usage_fields(const ContainerUsage& from, ContainerUsage& to, Fields... fields) {
  const auto add = [&](auto field) {
    if (const auto& value = from.*field) to.*field = (to.*field).value_or(0) + *value;
  };
  (add(fields), ...);
}

void add_link_counters(const netlink::Link::Counters& from, netlink::Link::Counters& to) {
  to.packets += from.packets;
  to.bytes += from.bytes;
  to.errors += from.errors;
  to.dropped += from.dropped;
}

void add_usage_counters(const ContainerUsage& from, ContainerUsage& to) {
  using U = ContainerUsage;
  add_usage_fields(from, to, &U::cpus_user_time_secs, &U::cpus_system_time_secs,
                   &U::cpus_throttled_time_secs, &U::cpus_nr_periods, &U::cpus_nr_throttled,
                   &U::mem_low_pressure_counter, &U::mem_medium_pressure_counter,
                   &U::mem_critical_pressure_counter, &U::blkio_read_bytes, &U::blkio_write_bytes,
                   &U::blkio_reads, &U::blkio_writes);
  if (!from.network || from.network->shared) return;
  if (!to.network) to.network = NetworkUsage();
  add_link_counters(from.network->received, to.network->received);
  add_link_counters(from.network->sent, to.network->sent);
}

// Adds the counts of `from` to `to`. The sum takes the start time and duration of the longest
// sample, and among equally long samples of the most recent one.
void add_perf_sample(const PerfSample& from, PerfSample& to) {
  if (std::pair(from.duration, from.began) > std::pair(to.duration, to.began)) {
    to.began = from.began;
    to.duration = from.duration;
  }
  for (const auto& [field, count] : from.counts) to.counts[field] += count;
}

void add_usage_gauges(const ContainerUsage& from, ContainerUsage& to) {
  using U = ContainerUsage;
  if (from.perf) add_perf_sample(*from.perf, to.perf ? *to.perf : to.perf.emplace());
  add_usage_fields(from, to, &U::mem_soft_limit_bytes, &U::mem_total_bytes, &U::mem_rss_bytes,
                   &U::mem_anon_bytes, &U::mem_file_bytes, &U::mem_cache_bytes,
                   &U::mem_mapped_file_bytes, &U::mem_swap_bytes, &U::mem_unevictable_bytes,
                   &U::mem_kmem_usage_bytes, &U::mem_kmem_tcp_usage_bytes, &U::processes,
                   &U::threads, &U::disk_limit_bytes, &U::disk_used_bytes);
  for (const U::Volume& volume : from.volumes) {
    const auto same = [&](const U::Volume& other) {
      return other.volume.folder == volume.volume.folder;
    };
    if (std::none_of(to.volumes.begin(), to.volumes.end(), same)) to.volumes.push_back(volume);
  }
  if (!from.network || from.network->shared || !to.network) return;
  to.network->tcp_active += from.network->tcp_active;
  to.network->tcp_time_wait += from.network->tcp_time_wait;
}

// Adds a task's limit to the group's limit. If any task has no limit, the group has no limit.
template <class Number>
void add_usage_limit(const std::optional<Number>& from, std::optional<Number>& to) {
  to = from && to ? std::optional(*from + *to) : std::nullopt;
}

}  // namespace

void GroupUsage::update_groups(const std::vector<RunTask>& runs, const HostLauncher& launcher,
                               NodeId agent) {
  std::map<TaskId, Group> before = std::exchange(groups_, {});
  for (const RunTask& run : runs) {
    if (!is_member(*run.task)) continue;
    const auto facts = launcher.find_container(agent, {run.framework, run.task->name}, {});
    if (!facts || facts->container.empty()) continue;
    Group& group = groups_[{run.framework, run.task->executor->name}];
    if (!facts->parent.empty()) group.container = facts->parent;
    group.members.try_emplace(facts->container);
  }
  for (auto& [executor, old] : before) {
    const auto found = groups_.find(executor);
    if (found == groups_.end() || found->second.container != old.container) continue;
    Group& group = found->second;
    group.ended = std::move(old.ended);
    for (auto& [id, usage] : old.members) {
      if (group.members.contains(id)) {
        group.members[id] = std::move(usage);
      } else {
        add_usage_counters(usage, group.ended);
      }
    }
  }
}

void GroupUsage::merge(ContainerPage& page) {
  std::map<TaskId, std::vector<std::size_t>> places;
  for (std::size_t i = 0; i < page.runs.size(); ++i) {
    const RunTask& run = page.runs[i];
    auto& container = page.containers[i];
    if (!is_member(*run.task) || !container) continue;
    const auto group = groups_.find({run.framework, run.task->executor->name});
    if (group == groups_.end() || !group->second.members.contains(container->id)) {
      container.reset();  // The task ended while it was being measured, so leave it out.
      continue;
    }
    group->second.members[container->id] = container->usage;
    places[group->first].push_back(i);
  }
  for (const auto& [executor, indexes] : places) merge(groups_.at(executor), indexes, page);
}

void GroupUsage::merge(Group& group, const std::vector<std::size_t>& places, ContainerPage& page) {
  RunTask& first = page.runs[places.front()];
  TaskInfo executor{.name = first.task->executor->name,
                    .agent = first.task->agent,
                    .resources = make_ref(Resources(first.task->executor->resources)),
                    .executor = first.task->executor,
                    .command = false};
  HostLauncher::RunningContainer sum{
      .id = group.container, .status = {}, .usage = with_limits(group.ended, executor)};
  for (const auto& [id, usage] : group.members) add_usage_counters(usage, sum.usage);
  // The usage of the network that the tasks share, which must be added to the sum only once.
  ContainerUsage once;
  for (const std::size_t place : places) {
    const auto member = std::exchange(page.containers[place], std::nullopt);
    if (!member) continue;
    const ContainerUsage usage = with_limits(member->usage, *page.runs[place].task);
    add_usage_gauges(usage, sum.usage);
    add_usage_limit(usage.cpus_limit, sum.usage.cpus_limit);
    add_usage_limit(usage.cpus_soft_limit, sum.usage.cpus_soft_limit);
    add_usage_limit(usage.mem_limit_bytes, sum.usage.mem_limit_bytes);
    if (usage.network && usage.network->shared) {
      once.network = usage.network;
      once.network->shared = false;
    } else if (!sum.usage.network) {
      // Copy the error that says why there are no network statistics.
      sum.usage.network = usage.network;
    }
    if (!sum.status.pid) sum.status = member->status;
    if (sum.id.empty()) sum.id = member->id;
  }
  add_usage_counters(once, sum.usage);
  add_usage_gauges(once, sum.usage);
  // The sum already has its limits. Clear the resources, so that with_limits() does not fill in
  // other limits later.
  executor.resources = nullptr;
  first.task = make_ref(std::move(executor));
  page.containers[places.front()] = std::move(sum);
}

}  // namespace meseta
