#include "model/reader/build_slurm.hpp"

#include <algorithm>
#include <set>

#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

SlurmLimits build_slurm_limits(const scenario::SlurmLimits& from) {
  const auto given = [](bool has, std::int64_t most) {
    return has ? std::optional(most) : std::nullopt;
  };
  return {{given(from.has_jobs(), from.jobs()), given(from.has_cpus(), from.cpus()),
           given(from.has_mem(), from.mem()), given(from.has_gpus(), from.gpus()),
           given(from.has_nodes(), from.nodes())}};
}

template <class Named>
void add_slurm_name(const Named& from, const Building& building, std::set<std::string>& names) {
  if (names.insert(from.name()).second) return;
  building.refuse(from, "name",
                  quote_input(from.name()) + " is listed twice; expected each name only once");
}

void build_slurm_accounts(const scenario::Slurm& from, const Building& building, SlurmPolicy& to) {
  std::set<std::string> accounts{""};
  for (const scenario::SlurmAccount& account : from.accounts()) {
    if (!accounts.contains(account.parent())) {
      building.refuse(account, "parent",
                      "parent is " + quote_input(account.parent()) +
                          "; expected an account that is listed earlier");
    }
    add_slurm_name(account, building, accounts);
    to.associations.push_back({.name = account.name(),
                               .parent = account.parent(),
                               .shares = account.shares(),
                               .shares_of_parent = account.shares_of_parent(),
                               .limits = build_slurm_limits(account.limits())});
    std::set<std::string> users;
    for (const scenario::SlurmUser& user : account.users()) {
      add_slurm_name(user, building, users);
      to.associations.push_back({.name = user.name(),
                                 .parent = account.name(),
                                 .user = true,
                                 .shares = user.shares(),
                                 .shares_of_parent = user.shares_of_parent(),
                                 .usage = user.usage(),
                                 .limits = build_slurm_limits(user.limits())});
      if (user.has_jobs_max()) to.associations.back().jobs_max = user.jobs_max();
    }
  }
}

void build_slurm_qos(const scenario::Slurm& from, const Building& building, SlurmPolicy& to) {
  std::set<std::string> qos{""};
  for (const scenario::SlurmQos& one : from.qos()) {
    add_slurm_name(one, building, qos);
    to.qos.push_back({one.name(), one.priority(), one.usage_factor(), one.over_partition(),
                      build_slurm_limits(one.limits()), build_slurm_limits(one.per_user()),
                      build_slurm_limits(one.per_account())});
  }
  std::set<std::string> partitions;
  for (const scenario::SlurmPartition& one : from.partitions()) {
    add_slurm_name(one, building, partitions);
    if (!qos.contains(one.qos())) {
      building.refuse(one, "qos",
                      "qos is " + quote_input(one.qos()) + "; expected a QOS defined in slurm.qos");
    }
    to.partitions.push_back({one.name(), one.tier(), one.priority(), one.qos()});
  }
}

// Adds the reservations to `to`, ordered by start time, each with its nodes sorted. A reservation
// may name a node that is listed in a class's `names` but does not exist because the class's
// `count` is smaller.
void build_slurm_reservations(const scenario::Scenario& from, const Scenario& within,
                              const Building& building, SlurmPolicy& to) {
  std::set<std::string> named;
  for (const auto& agents : from.cluster())
    named.insert(agents.names().begin(), agents.names().end());
  for (const scenario::SlurmReservation& one : from.slurm().reservations()) {
    if (one.to() <= one.from())
      building.refuse(one, "to", "'to' is not after 'from'; expected a later time");
    const std::set<std::string> nodes(one.nodes().begin(), one.nodes().end());
    for (const std::string& node : nodes) {
      const auto has_it = [&](const AgentClass& agents) {
        return find_agent(agents, node).has_value();
      };
      if (named.contains(node) || std::ranges::any_of(within.cluster, has_it)) continue;
      building.refuse(
          one, "nodes",
          "there is no node " + quote_input(node) + "; expected the name of a node in the cluster");
    }
    const Duration begin{one.from()};
    to.reservations.insert(
        std::ranges::upper_bound(to.reservations, begin, {}, &SlurmPolicy::Reservation::from),
        {one.name(), begin, Duration{one.to()}, {nodes.begin(), nodes.end()}});
  }
}

// Returns a description of the first part of the scenario that the Slurm scheduler does not
// support, for an error message. Returns null if it supports the whole scenario.
const char* unsupported_by_slurm(const Scenario& built) {
  if (built.frameworks.size() != 1 || built.frameworks[0].count != 1)
    return "no framework or with several; expected exactly one framework";
  const FrameworkSpec& only = built.frameworks[0];
  if (!only.trace || only.trace->start == TraceLoad::Start::Apart)
    return "tasks that start separately; expected a trace with start: easy or fcfs";
  if (!only.policy.empty() || only.placement == FrameworkSpec::Placement::BestFit)
    return "a framework with a policy or a placement; expected neither";
  if (!built.policy.quotas.empty() || !built.policy.teams.empty() ||
      built.policy.preemption.enabled)
    return "quotas, teams or preemption; expected limits in slurm.accounts";
  for (const TraceJob& job : built.traces[only.trace->trace].jobs) {
    if (job.priority)
      return "jobs that have their own priorities; expected priorities only in slurm.qos";
  }
  for (const placement::Rules& one : built.rules) {
    if (!one.affinity.empty() || !one.anti_affinity.empty() || !one.spread.empty() ||
        !one.host_ports.empty() || one.every_agent)
      return "rules about other tasks; expected only rules about agents";
  }
  for (const AgentClass& agents : built.cluster) {
    if (agents.terms.tasks_max)
      return "agents that have tasks_max; expected agents without tasks_max";
  }
  return nullptr;
}

}  // namespace

void build_slurm(const scenario::Scenario& from, const Building& building, Scenario& built) {
  if (!from.has_slurm()) return;
  if (const char* const what = unsupported_by_slurm(built)) {
    return building.refuse(from, "slurm", std::string("slurm cannot be used with ") + what);
  }
  const scenario::Slurm& given = from.slurm();
  SlurmPolicy policy{.weight_age = given.weight_age(),
                     .weight_fair_share = given.weight_fair_share(),
                     .weight_job_size = given.weight_job_size(),
                     .weight_partition = given.weight_partition(),
                     .weight_qos = given.weight_qos(),
                     .favor_small = given.favor_small(),
                     .max_age = nanoseconds(given.max_age()),
                     .decay_half_life = nanoseconds(given.decay_half_life()),
                     .calc_period = nanoseconds(given.calc_period()),
                     .first_calc = nanoseconds(given.first_calc()),
                     .sched_interval = nanoseconds(given.sched_interval()),
                     .batch_sched_delay = nanoseconds(given.batch_sched_delay()),
                     .default_queue_depth = given.default_queue_depth(),
                     .bf_interval = nanoseconds(given.bf_interval()),
                     .bf_resolution = nanoseconds(given.bf_resolution()),
                     .bf_window = nanoseconds(given.bf_window()),
                     .bf_max_job_test = given.bf_max_job_test(),
                     .bf_max_job_user = given.bf_max_job_user(),
                     .bf_max_job_part = given.bf_max_job_part()};
  build_slurm_accounts(given, building, policy);
  build_slurm_qos(given, building, policy);
  build_slurm_reservations(from, built, building, policy);
  built.slurm = std::move(policy);
}

}  // namespace meseta
