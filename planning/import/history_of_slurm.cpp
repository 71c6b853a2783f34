// The part of SlurmCluster that puts the jobs of sacct on today's nodes.
#include <utility>

#include "model/traces/sacct.hpp"
#include "planning/import/slurm_cluster.hpp"

namespace meseta::cli {

namespace {

SeenTask task_of_sacct(const TraceJob& job) {
  return {.name = job.name,
          .needs = {.cpus = job.cpus_milli,
                    .mem = job.mem_mib * 1000,
                    .gpus = std::int64_t{job.cards} * 1000},
          .gpu_model = job.models.empty() ? "" : job.models.front(),
          .count = job.tasks,
          .past = SeenPast{.submit = job.submit,
                           .duration = job.duration.value_or(Duration{}),
                           .wait = job.recorded_wait,
                           .estimate = job.estimate,
                           .deadline = job.deadline,
                           .failed = job.outcome == TraceOutcome::Failed}};
}

}  // namespace

void SlurmCluster::replay(SacctLog& log) {
  const auto jobs = log.finish();
  if (!jobs) return into_.fail("sacct: " + jobs.error().message);
  if (nodes_.empty()) {
    return into_.fail(
        "sacct lists no nodes; expected also a file of `scontrol show node` or sinfo");
  }
  for (SeenAgent& agent : into_.agents) {
    agent.used = {};
    agent.closed.clear();
  }
  // What an exclusive job was given is its whole node.
  for (auto& [name, partition] : partitions_) {
    partition.exclusive = false;
    partition.up = true;
  }
  apply_partitions();
  into_.lose("today's nodes serve all the time, without outages or reservations", "",
             {Errs::Optimistic, 0, nodes_.size()});
  into_.lose("jobs wait in one queue, without Slurm's priorities and limits", "",
             {Errs::Either, jobs->size()});
  for (const auto& [what, one] : log.differences()) {
    into_.lose(what, one.example, {one.less_load ? Errs::Optimistic : Errs::Either, one.jobs});
    into_.losses[what].count = one.jobs;
  }
  SeenFramework& all = into_.frameworks["slurm"] = {.name = "slurm", .role = "*"};
  for (const auto& [job, row] : *jobs) {
    const std::size_t known = into_.rules.size();
    SeenTask& task = all.tasks.emplace_back(task_of_sacct(job));
    task.rules = rules_of(
        {.job = {.id = row->id, .partitions = row->partition, .features = row->constraints}});
    if (task.rules == known && !row->partition.empty()) {
      into_.rules[known].name = separated(slurm_items(row->partition), ".") +
                                (row->constraints.empty() ? "" : "-" + std::to_string(known));
    }
    if (row->start && row->nodes > 1) {
      into_.lose("jobs of several nodes can run on fewer", row->id, {Errs::Optimistic, 1});
    }
    if (!row->reservation.empty()) {
      into_.lose("jobs with a reservation wait like others", row->id, {Errs::Either, 1});
    }
  }
}

}  // namespace meseta::cli
