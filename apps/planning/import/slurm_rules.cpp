// This file has the part of SlurmCluster that turns partitions, reservations and the requirements
// of jobs into placement rules.
#include <algorithm>
#include <utility>

#include "planning/import/slurm_cluster.hpp"
#include "planning/import/slurm_features.hpp"

namespace meseta::planning {

namespace {

// The name of both the taint and the attribute that mark a reserved node.
constexpr const char* kSlurmReserved = "reserved";

// Adds to `to` the requirement that at least one alternative in `any_of` holds.
void require_any(const std::vector<placement::Selector>& any_of, placement::Rules& to) {
  if (any_of.size() == 1) {
    to.constraints.insert(to.constraints.end(), any_of[0].begin(), any_of[0].end());
  } else if (!any_of.empty()) {
    to.any_of = to.any_of.empty() ? any_of : conjunction_of(to.any_of, any_of);
  }
}

// Restricts `to` to the hosts in `list`, or excludes them if `excluded` is true. Returns false if
// placement rules cannot express the list.
bool add_host_list(const std::string& list, bool excluded, std::uint64_t nodes,
                   placement::Rules& to) {
  constexpr std::size_t kListedHostsMax = 1000;
  const auto hosts = slurm_hosts(list);
  if (hosts && hosts->empty()) return true;
  if (!hosts || hosts->size() > kListedHostsMax || (!excluded && hosts->size() < nodes))
    return false;
  to.constraints.push_back(
      {"hostname", placement::Condition::Kind::In, excluded, join_texts(*hosts, ",")});
  return true;
}

}  // namespace

void SlurmCluster::apply_partitions() {
  if (partitions_.empty())
    return into_.add_loss("no source lists partitions", "", {Errs::Optimistic, 0, nodes_.size()});
  for (const auto& [node, index] : nodes_) {
    SnapshotAgent& agent = into_.agents[index];
    SlurmPartition all{.described = true, .up = false, .exclusive = true};
    for (const auto& [name, partition] : partitions_) {
      if (!partition.up || (!partition.nodes.contains(node) && !partition.nodes.contains("ALL")))
        continue;
      agent.attributes["partition-" + name] = "true";
      all = {.described = all.described && partition.described,
             .exclusive = all.exclusive && partition.exclusive,
             .limited = all.limited || partition.limited,
             .oversubscribes = all.oversubscribes || partition.oversubscribes,
             .has_time_limit = all.has_time_limit || partition.has_time_limit};
    }
    if (!all.up && agent.closed_reason.empty())
      agent.closed_reason = "are in no partition that is up";
    if (all.up && all.exclusive) agent.terms.tasks_max = 1;
    if (!all.described)
      into_.add_loss("the settings of partitions are unknown; add `scontrol show partition`", "",
                     {Errs::Either, 0, 1});
    if (all.limited)
      into_.add_loss("left out the access restrictions and limits of partitions", node,
                     {Errs::Optimistic, 0, 1});
    if (all.has_time_limit)
      into_.add_loss("left out the time limits of partitions", node, {Errs::Optimistic, 0, 1});
    if (all.oversubscribes)
      into_.add_loss("left out oversubscription and preemption", node, {Errs::Pessimistic, 0, 1});
  }
}

void SlurmCluster::check_settings() {
  const LossExtent all{Errs::Optimistic, 0, nodes_.size()};
  const std::string enforced = config_.text("AccountingStorageEnforce");
  if (listings_.any_table())
    into_.add_remark(
        "left out sacctmgr and sshare output, which is used only to replay sacct logs");
  if (enforced.empty()) {
    into_.add_loss("accounts and QOS can have limits; add `scontrol show config`", "", all);
  } else if (enforced != "none") {
    into_.add_loss("left out the limits of accounts and QOS", "", all);
  }
  if (config_.text("SelectType") == "select/linear" ||
      config_.text("SelectTypeParameters").find("CR_SOCKET") != std::string::npos) {
    into_.add_loss("Slurm gives new jobs whole nodes or sockets", "", all);
  }
}

void SlurmCluster::apply_reservations() {
  if (!has_reservation_list_) {
    into_.add_loss("reservations may be missing; add `scontrol show reservation`", "",
                   {Errs::Optimistic, 0, nodes_.size()});
  }
  for (const auto& [name, reservation] : reservations_) {
    std::uint64_t agents = 0;
    for (const std::string& node : reservation.nodes) {
      const auto found = nodes_.find(node);
      if (found == nodes_.end()) continue;
      ++agents;
      into_.agents[found->second].attributes["reservation-" + name] = "true";
      if (reservation.active) reserved_.insert(node);
    }
    if (agents > 0 && !reservation.active) {
      into_.add_loss("reservations that begin later do not block jobs", name,
                     {Errs::Optimistic, 0, agents});
    } else if (reservation.partial) {
      into_.add_loss("reservations of only some cores are treated as reserving whole nodes", name,
                     {Errs::Either, 0, agents});
    }
  }
  for (const std::string& node : reserved_) {
    SnapshotAgent& agent = into_.agents[nodes_.at(node)];
    agent.terms.taints.push_back({.key = kSlurmReserved});
    agent.attributes[kSlurmReserved] = "true";
  }
}

placement::Rules SlurmCluster::partition_rules(const SlurmJob& job) const {
  const std::vector<std::string> names = slurm_items(job.partitions);
  placement::Rules partition_set{.name = join_texts(names, ".")};
  std::vector<placement::Selector> any_of;
  bool exclusive = true;
  for (const std::string& name : names) {
    const auto found = partitions_.find(name);
    if (found == partitions_.end()) continue;
    any_of.emplace_back().push_back({.property = "partition-" + name});
    exclusive = exclusive && found->second.exclusive;
  }
  require_any(any_of, partition_set);
  if (exclusive && !any_of.empty()) partition_set.anti_affinity.push_back({.per = "hostname"});
  return partition_set;
}

void SlurmCluster::add_sharing(const Placed& placed, placement::Rules& to) {
  constexpr auto kIs = placement::Condition::Kind::Equals;
  const SlurmJob& job = placed.job;
  const bool of_group =
      job.sharing == "mcs" || job.sharing == "topo" || (job.sharing == "user" && job.user.empty());
  if (of_group)
    into_.add_loss("jobs that share only within a group have their nodes to themselves", job.id,
                   {Errs::Either, placed.tasks()});
  if (of_group || job.sharing == "no" || job.sharing == "none")
    to.anti_affinity = {{.per = "hostname"}};
  if (!to.anti_affinity.empty()) return;
  if (exclusive_users_.contains(job.user)) to.labels.push_back({"user", job.user});
  if (job.sharing == "user")
    to.anti_affinity.push_back({{{"user", kIs, true, job.user}}, "hostname"});
  if (placed.nodes() == 1) return;
  to.labels.push_back({"job", job.id});
  to.spread.push_back({.tasks = {{"job", kIs, false, job.id}},
                       .per = "hostname",
                       .skew_max = 0,
                       .tasks_max = placed.copies});
}

std::uint32_t SlurmCluster::rules_of(const Placed& placed) {
  constexpr std::size_t kAlternativesMax = 1000;
  const SlurmJob& job = placed.job;
  const LossExtent extent{Errs::Optimistic, placed.tasks()};
  placement::Rules job_rules = partition_rules(job);
  if (!partitions_.empty() && job_rules.constraints.empty() && job_rules.any_of.empty()) {
    into_.add_loss("jobs in unknown partitions can use any node", job.id, extent);
  }
  job_rules.name = "job-" + job.id;
  job_rules.replaced = job.requeues;
  auto features = slurm_features(join_texts(slurm_items(job.features), ","));
  if (features && features->any_of.size() * job_rules.any_of.size() > kAlternativesMax)
    features.reset();
  if (features) require_any(features->any_of, job_rules);
  if (!features || features->of_whole_job)
    into_.add_loss("left out parts of the --constraint of jobs", job.id, extent);
  const bool has_required = add_host_list(job.required_hosts, false, placed.nodes(), job_rules);
  if (!add_host_list(job.excluded_hosts, true, 0, job_rules) || !has_required) {
    into_.add_loss("left out the --nodelist or --exclude of jobs", job.id, extent);
  }
  if (const std::vector<std::string> names = slurm_items(job.reservation); !names.empty()) {
    const auto found = reservations_.find(names.front());
    if (found == reservations_.end() || names.size() > 1) {
      into_.add_loss("jobs with an unknown reservation, or several, can use any reserved node",
                     job.id, {Errs::Either, placed.tasks()});
      job_rules.constraints.push_back({.property = kSlurmReserved});
    } else if (!found->second.flexible && !found->second.nodes.empty()) {
      job_rules.constraints.push_back({.property = "reservation-" + found->first});
    } else {
      require_any({{{.property = "reservation-" + found->first}},
                   {{.property = kSlurmReserved, .negated = true}}},
                  job_rules);
    }
    job_rules.tolerations.push_back({.key = kSlurmReserved});
  }
  add_sharing(placed, job_rules);
  return into_.add_rules(std::move(job_rules));
}

}  // namespace meseta::planning
