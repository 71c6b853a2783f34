#include "backends/linux/daemon/metrics/master_metrics.hpp"

#include <array>
#include <map>
#include <set>

namespace meseta {

namespace {

// Monitoring tools for Mesos fail without these keys. Meseta has nothing to count for them, so they
// are always 0.
constexpr std::array kAlwaysZero{
    "master/event_queue_messages",      "master/event_queue_dispatches",
    "master/event_queue_http_requests", "allocator/mesos/event_queue_dispatches",
    "allocator/event_queue_dispatches", "master/slave_shutdowns_scheduled",
    "master/slave_shutdowns_completed", "master/slave_shutdowns_canceled"};

PeerCounts count_frameworks(const Master& master) {
  PeerCounts frameworks;
  for (const Slot slot : master.frameworks().ordered()) {
    const FrameworkRecord& framework = master.frameworks()[slot];
    if (!framework.info) continue;
    ++(framework.session.valid() ? frameworks.connected : frameworks.disconnected);
    if (framework.served() && !framework.deactivated) ++frameworks.active;
  }
  return frameworks;
}

// Writes the counts of agents or frameworks. In Prometheus, the metric `by_state` counts each peer
// under exactly one label, so that its samples can be summed. The overlapping counts `connected`
// and `disconnected` are therefore kept out of it.
void write_peer_metrics(const Metric& by_state, const PeerCounts& peers, MetricWriter& out) {
  out.add(by_state, {"active"}, peers.active);
  out.add(by_state, {"inactive"}, peers.inactive());
  out.add({.key = by_state.key}, {"connected"}, peers.connected);
  out.add({filled_key(by_state.key, {"disconnected"}), std::string(by_state.name) + "_disconnected",
           "Inactive agents or frameworks that are disconnected."},
          {}, peers.disconnected);
}

void write_peer_metrics(const Master& master, MetricWriter& out) {
  const bool leading = master.leading();
  constexpr Metric kAgentsByState{"master/slaves_{state}", "master_agents",
                                  "Agents in the cluster."};
  write_peer_metrics(kAgentsByState, leading ? count_agents(master) : PeerCounts(), out);
  out.add(kAgentsByState, {"unreachable"}, leading ? master.registry().unreachable().size() : 0);
  write_peer_metrics(
      {"master/frameworks_{state}", "master_frameworks", "Frameworks in the cluster."},
      leading ? count_frameworks(master) : PeerCounts(), out);
  out.add({"master/slave_registrations", "master_agent_registrations_total",
           "New agents that registered."},
          {}, master.stats().agents_registered);
  out.add({"master/slave_reregistrations", "master_agent_reregistrations_total",
           "Agents that reregistered."},
          {}, master.stats().agents_reregistered);
}

// Returns the revocable resources that tasks and executors use. To save time, it looks only at
// frameworks with the capability for revocable resources.
Quantities revocable_in_use(const Master& master) {
  Quantities used;
  for (const Slot owner : master.frameworks().ordered()) {
    const FrameworkRecord& framework = master.frameworks()[owner];
    if (!framework.info || !framework.info->capabilities.revocable_resources) continue;
    master.task_table().for_each(framework.tasks, [&](Slot slot) {
      const TaskRecord& task = master.task_table()[slot];
      if (!is_terminal(task.state)) used += task.info->resources->revocable().scalars();
    });
    for_each<&ExecutorRecord::of_framework>(
        master.executor_table(), framework.executors, [&](Slot slot) {
          used += master.executor_table()[slot].info->resources.revocable().scalars();
        });
  }
  return used;
}

// Returns the shared resources that tasks and executors use, counting each volume once. To save
// time, it looks only at frameworks with the capability for shared resources.
Quantities shared_in_use(const Master& master) {
  std::map<Slot, Resources> by_agent;
  const auto note = [&](Slot agent, const Resources& resources) {
    if (!resources.simple()) by_agent[agent].add(resources.shared());
  };
  for (const Slot owner : master.frameworks().ordered()) {
    const FrameworkRecord& framework = master.frameworks()[owner];
    if (!framework.info || !framework.info->capabilities.shared_resources) continue;
    master.task_table().for_each(framework.tasks, [&](Slot slot) {
      const TaskRecord& task = master.task_table()[slot];
      if (!is_terminal(task.state)) note(task.agent, *task.info->resources);
    });
    for_each<&ExecutorRecord::of_framework>(
        master.executor_table(), framework.executors, [&](Slot slot) {
          note(master.executor_table()[slot].agent, master.executor_table()[slot].info->resources);
        });
  }
  Quantities used;
  for (const auto& [agent, volumes] : by_agent) used += volumes.scalars();
  return used;
}

CommonMetrics common_metrics_of_master(const MasterMetrics& from) {
  CommonMetrics common{
      .key = "master", .name = "master", .uptime = from.uptime, .tasks = from.counters.ends()};
  const Master& master = from.master;
  if (!master.leading()) return common;
  for (std::size_t i = 0; i < common.tasks.size(); ++i) {
    if (!is_terminal(static_cast<TaskState>(i))) common.tasks[i] = master.stats().tasks[i];
  }
  common.tasks[static_cast<std::size_t>(TaskState::Unreachable)] += from.tasks_unreachable;
  common.revocable.total = master.allocator()->revocable();
  if (!common.revocable.total.empty()) common.revocable.used = revocable_in_use(master);
  common.non_revocable = {master.allocator()->capacity(),
                          master.allocated() - common.revocable.used};
  common.non_revocable.used += shared_in_use(master);
  return common;
}

void write_allocator_metrics(const Master& master, const Quantities& total, MetricWriter& out) {
  Quantities held;
  if (master.leading()) {
    held = master.allocated();
    for (const Slot slot : master.frameworks().ordered()) {
      const FrameworkRecord& framework = master.frameworks()[slot];
      if (!framework.offers.empty()) held += master.allocator()->offered(framework.id);
    }
  }
  std::set<ResourceName> names(kMeteredResources.begin(), kMeteredResources.end());
  total.for_each([&](const ResourceName& name, Quantity) { names.insert(name); });
  for (const ResourceName& name : names) {
    out.add({"allocator/mesos/resources/{resource}/total", "allocator_resources",
             "Total amount on all agents, including custom resources."},
            {name.view()}, total.get(name));
    out.add({"allocator/mesos/resources/{resource}/offered_or_allocated",
             "allocator_resources_held", "Amount that is offered or used."},
            {name.view()}, held.get(name));
  }
}

void write_quota_metrics(const Quotas& quotas, MetricWriter& out) {
  quotas.for_each([&](const Text& role, const Quota& quota) {
    const Quantities consumed = quotas.consumed(role);
    std::set<ResourceName> names;
    consumed.for_each([&](const ResourceName& name, Quantity) { names.insert(name); });
    quota.guarantee.for_each([&](const ResourceName& name, Quantity amount) {
      names.insert(name);
      out.add({"allocator/mesos/quota/roles/{role}/resources/{resource}/guarantee",
               "quota_guarantee", "Amount that is guaranteed to the role."},
              {role.view(), name.view()}, amount);
    });
    quota.limits.for_each([&](const ResourceName& name, Quantity amount) {
      names.insert(name);
      out.add({"allocator/mesos/quota/roles/{role}/resources/{resource}/limit", "quota_limit",
               "Largest amount that the role can get."},
              {role.view(), name.view()}, amount);
    });
    for (const ResourceName& name : names) {
      out.add({"allocator/mesos/quota/roles/{role}/resources/{resource}/offered_or_allocated",
               "quota_consumed", "Amount that counts toward the role's quota."},
              {role.view(), name.view()}, consumed.get(name));
    }
  });
}

void write_principal_metrics(const CallLimiter& limiter, MetricWriter& out) {
  limiter.for_each([&](const Text& principal, const CallCounters& counters) {
    if (principal.empty()) return;
    out.add({"frameworks/{principal}/messages_received", "principal_calls_received_total",
             "Calls from the principal's frameworks."},
            {principal.view()}, counters.received);
    out.add({"frameworks/{principal}/messages_processed", "principal_calls_processed_total",
             "Calls that have passed the principal's rate limit."},
            {principal.view()}, counters.processed);
  });
}

}  // namespace

PeerCounts count_agents(const Master& master) {
  PeerCounts agents;
  for (const Slot slot : master.agents().ordered()) {
    const AgentRecord& agent = master.agents()[slot];
    if (agent.state == AgentState::Admitting || agent.state == AgentState::Unreachable) continue;
    ++(agent.session.valid() ? agents.connected : agents.disconnected);
  }
  // Start with all connected agents and subtract the deactivated ones, which are few.
  agents.active = agents.connected;
  for (const auto& [id, known] : master.registry().agents()) {
    if (!known.deactivated) continue;
    const Slot slot = master.agents().find(id);
    if (slot != kNoSlot && master.agents()[slot].session.valid()) --agents.active;
  }
  return agents;
}

void MasterMetrics::write(MetricWriter& out) const {
  const std::uint64_t elected = master.leading() ? 1 : 0;
  out.add({"master/elected", "master_elected", "1 if this master is the leader, else 0."}, {},
          elected);
  out.add({"master/leader_known", "master_leader_known",
           "1 if this master leads or knows the leader, else 0."},
          {}, std::uint64_t{knows_leader ? 1U : 0U});
  out.add({"master/store_available", "master_store_available",
           "0 while this master cannot use ZooKeeper or etcd, else 1."},
          {}, std::uint64_t{reaches_store ? 1U : 0U});
  security(out);
  const CommonMetrics common = common_metrics_of_master(*this);
  common.write(out);
  write_peer_metrics(master, out);
  out.add({"master/outstanding_offers", "master_outstanding_offers",
           "Offers that have not been answered yet."},
          {}, elected * master.offers());
  out.add({"master/operator_event_stream_subscribers", "master_event_subscribers",
           "Clients that have subscribed to the operator API."},
          {}, subscribers);
  out.add({"master/http_cache_hits", "master_shared_answers_total",
           "Page requests that reused the response to an earlier request."},
          {}, pages_shared);
  write_allocator_metrics(master, common.non_revocable.total, out);
  counters.write(out);
  out.add({"master/messages_authenticate", "master_v0_authentications_total",
           "Authentication attempts by v0 schedulers."},
          {}, v0_authentications);
  out.add({"registrar/registry_size_bytes", "registry_size_bytes",
           "Total size of all records in the registry."},
          {}, registry_bytes);
  out.add({"registrar/state_fetch_ms", "registry_read_seconds",
           "Time to read the registry at the latest election."},
          {}, registry_read, milliseconds(1));
  out.add({.key = "registrar/log/recovered"}, {}, elected);
  out.add({.key = "registrar/log/ensemble_size"}, {}, 1);
  for (const char* const key : kAlwaysZero) out.add({.key = key}, {}, 0);
  if (!master.leading()) return;
  write_quota_metrics(master.allocator()->quotas(), out);
  write_principal_metrics(*master.limiter(), out);
}

}  // namespace meseta
