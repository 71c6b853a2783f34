// This file has the part of SlurmCluster that replays the jobs from `sacct` on the present nodes.
#include <algorithm>
#include <utility>

#include "model/traces/sacct.hpp"
#include "planning/import/slurm_cluster.hpp"
#include "planning/import/slurm_site.hpp"
#include "text/utc_time.hpp"

namespace meseta::planning {

namespace {

SnapshotTask task_of_sacct(const TraceJob& job) {
  return {.name = job.name,
          .needs = {.cpus = job.cpus_milli,
                    .mem = job.mem_mib * 1000,
                    .gpus = std::int64_t{job.cards} * 1000},
          .gpu_model = job.models.empty() ? "" : job.models.front(),
          .count = job.tasks,
          .past = PastRun{.submit = job.submit,
                          .duration = job.duration.value_or(Duration{}),
                          .wait = job.recorded_wait,
                          .estimate = job.estimate,
                          .failed = job.outcome == TraceOutcome::Failed,
                          .accounting = job.accounting}};
}

// Returns a map from each partition to the name of its queue. Partitions that have nodes in common
// share one queue, which is named after the alphabetically first of these partitions.
std::map<std::string, std::string> queues_of(
    const std::map<std::string, SlurmPartition>& partitions) {
  std::map<std::string, std::string> queues;
  std::map<std::string_view, std::string> first_of;  // The first partition that contains each node.
  const bool joined = std::ranges::any_of(
      partitions, [](const auto& one) { return one.second.nodes.contains("ALL"); });
  for (const auto& [name, partition] : partitions) {
    queues[name] = joined ? partitions.begin()->first : name;
    for (const std::string& node : partition.nodes) {
      const std::string own = queues[name];
      const std::string other = queues[first_of.try_emplace(node, name).first->second];
      if (own == other) continue;
      for (auto& one : queues) {
        if (one.second == std::max(own, other)) one.second = std::min(own, other);
      }
    }
  }
  return queues;
}

}  // namespace

// Reads Slurm's scheduling policy into the snapshot. No policy is set if the input has only `sacct`
// and the nodes and partitions from `scontrol`, because scripts with that input rely on frameworks
// that are named after partitions.
void SlurmCluster::read_policy(const SacctLog& log, std::span<const SacctJob> jobs) {
  if (!listings_.any_table() && !conf_.has_settings()) {
    into_.add_loss(
        "jobs start by EASY backfilling, without Slurm's priorities, limits and reservations; to "
        "include them, add `sacctmgr -P show qos` and either `scontrol show config` or slurm.conf",
        "", {Errs::Either, jobs.size()});
  } else if (config_.has("PriorityType")) {
    add_slurm_policy(
        {config_, listings_, jobs, log.period(), std::max(listed_at_, log.period().last), into_});
  } else {
    into_.fail(
        "sacctmgr and sshare do not say which weights and limits apply; also pass the output of "
        "`scontrol show config`, or slurm.conf");
  }
}

void SlurmCluster::replay(SacctLog& log) {
  const auto jobs = log.finish();
  if (!jobs) return into_.fail("sacct: " + jobs.error().message);
  apply_conf();
  if (nodes_.empty()) {
    return into_.fail(
        "sacct lists no nodes; also pass the output of `scontrol show node` or sinfo, or "
        "slurm.conf");
  }
  for (SnapshotAgent& agent : into_.agents) {
    agent.used = {};
    agent.closed_reason.clear();
  }
  read_policy(log, *jobs);
  // Turn off the restrictions of the partitions. The log already records whole nodes for an
  // exclusive job, and every job in the log has already been admitted by its partition.
  for (auto& [name, partition] : partitions_) {
    partition.exclusive = partition.has_time_limit = false;
    partition.up = true;
    if (into_.slurm) partition.limited = false;
  }
  apply_partitions();
  into_.add_loss("today's nodes are available the whole time, without outages", "",
                 {Errs::Optimistic, 0, nodes_.size()});
  const auto day = [](std::int64_t moment) {
    return utc_text(moment * 1'000'000'000).substr(0, 10);
  };
  into_.date = day(log.period().first);
  if (day(log.period().last) != into_.date) into_.date += " to " + day(log.period().last);
  for (const auto& [what, one] : log.differences()) {
    into_.add_loss(what, one.example, {one.less_load ? Errs::Optimistic : Errs::Either, one.jobs});
    into_.losses[what].count = one.jobs;
  }
  const std::map<std::string, std::string> queues = queues_of(partitions_);
  for (const auto& [job, row] : *jobs) {
    const auto queue = queues.find(row->partition.substr(0, row->partition.find(',')));
    const std::string name = into_.slurm || queue == queues.end() ? "slurm" : queue->second;
    SnapshotFramework& all =
        into_.frameworks.try_emplace(name, SnapshotFramework{.name = name, .role = "*"})
            .first->second;
    const std::size_t known = into_.rules.size();
    SnapshotTask& task = all.tasks.emplace_back(task_of_sacct(job));
    task.rules = rules_of(
        {.job = {.id = row->id, .partitions = row->partition, .features = row->constraints}});
    if (task.rules == known && !row->partition.empty()) {
      into_.rules[known].name = join_texts(slurm_items(row->partition), ".") +
                                (row->constraints.empty() ? "" : "-" + std::to_string(known));
    }
    if (row->nodes > 1 && !into_.slurm) {
      into_.add_loss("jobs that used several nodes may be placed on fewer nodes", row->id,
                     {Errs::Optimistic, 1});
    }
    if (!row->reservation.empty() &&
        (!into_.slurm ||
         std::ranges::count(into_.slurm->reservations, job.accounting.reservation.str(),
                            &SlurmPolicy::Reservation::name) == 0)) {
      into_.add_loss("jobs with a reservation wait like any other job", row->id, {Errs::Either, 1});
    }
  }
}

}  // namespace meseta::planning
