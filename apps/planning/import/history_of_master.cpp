// This file builds a ClusterSnapshot from a master's usage record.
#include <algorithm>
#include <utility>

#include "model/traces/table.hpp"
#include "model/workload/agent_classes.hpp"
#include "planning/import/history_reader.hpp"
#include "text/numbers.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

class RecordImport {
 public:
  RecordImport(const UsageRecord& record, ClusterSnapshot& into)
      : record_(record), into_(into), begin_(record.tasks.front().start) {
    for (const UsageTask& task : record.tasks) {
      begin_ = std::min(begin_, task.wanted_since.value_or(task.start));
      end_ = std::max(end_, task.end);
    }
    begin_ = std::max(begin_, record.from);
  }

  void run() {
    if (end_ - begin_ > seconds(kTraceSecondsMax)) {
      return into_.fail("the record covers more than ten years; expected fewer files");
    }
    add_agents();
    for (const UsageTask& task : record_.tasks) add_task(task);
    into_.add_loss("the record has no constraints, ports, dynamic reservations or drains", "",
                   {Errs::Optimistic, record_.tasks.size()});
    if (!std::exchange(into_.has_role_list, true)) {
      into_.add_loss("the record has no weights or quotas; add a file with /roles", "",
                     {Errs::Either});
    }
    if (record_.waiting > 0) {
      into_.add_loss("left out tasks that are still waiting at the end", "",
                     {Errs::Optimistic, record_.waiting});
    }
    if (record_.gaps.empty()) return;
    Duration length;
    std::uint64_t events = 0;
    for (const UsageGap& gap : record_.gaps) {
      length = std::min(length + (gap.to - gap.from), record_.to - record_.from);
      events += gap.events;
    }
    into_.add_loss("tasks may be missing: the record has " + counted(record_.gaps.size(), "gap") +
                       " of " + to_text(length) +
                       (events > 0 ? ", and has lost " + counted(events, "event") : ""),
                   "", {Errs::Optimistic});
  }

 private:
  SnapshotAmounts amounts_of(const UsageAmounts& recorded) {
    SnapshotAmounts amounts;
    for (const auto& [name, milli] : recorded) {
      amounts[name] = std::min(milli, kSnapshotMilliMax);
      if (milli > kSnapshotMilliMax)
        into_.add_loss("reduced amounts to 1000000000", name, {Errs::Either});
    }
    return amounts;
  }

  SnapshotAgent agent_of(const UsageAgent& agent) {
    SnapshotAgent imported{.id = agent.id,
                           .name = agent.hostname,
                           .total = amounts_of(agent.resources),
                           .attributes = agent.attributes};
    for (const auto& [role, part] : agent.reserved) imported.reserved[role] = amounts_of(part);
    if (!agent.domain.empty()) imported.domain = {agent.domain};
    const auto model = imported.attributes.find(std::string(AgentClasses::kModelAttribute));
    if (imported.total.gpus > 0 && model != imported.attributes.end())
      imported.gpu_model = model->second;
    return imported;
  }

  // Adds the recorded agents to the snapshot. A machine that registers again with a new id counts
  // as the same agent, even if its old id stays in the record a little longer.
  void add_agents() {
    struct Stay {
      Duration length;
      Time end;
    };
    std::vector<Stay> presences;
    std::multimap<std::string_view, std::size_t> by_host;
    into_.agents.clear();
    for (const UsageAgent& agent : record_.agents) {
      const Duration length = std::min(agent.end, end_) - std::max(agent.start, begin_);
      if (length < Duration{}) continue;
      const auto [first, last] = by_host.equal_range(agent.hostname);
      auto same = std::find_if(first, last, [&](const auto& one) {
        return presences[one.second].end < agent.end &&
               presences[one.second].end - agent.start < agent.end - presences[one.second].end;
      });
      if (same == last) {
        same = by_host.emplace(agent.hostname, presences.size());
        presences.emplace_back();
        into_.agents.push_back(agent_of(agent));
      }
      Stay& stay = presences[same->second];
      stay = {std::min(stay.length + length - agent.removed_for, end_ - begin_), agent.end};
      agents_[agent.id] = into_.agents[same->second].id;
    }
    for (std::size_t i = 0; i < presences.size(); ++i) {
      if (presences[i].length.ns >= (end_ - begin_).ns / 100 * 99) continue;
      into_.add_loss("agents that joined or left are available the whole time",
                     into_.agents[i].name, {Errs::Optimistic, 0, 1});
    }
  }

  void add_task(const UsageTask& task) {
    using Fate = UsageTask::Fate;
    const auto lose = [&](const char* what, Errs errs) {
      into_.add_loss(what, task.id, {errs, 1});
    };
    const Time start = std::max(task.start, begin_);
    const Time submit = std::max(task.wanted_since.value_or(start), begin_);
    PastRun past{.submit = submit - begin_,
                 .duration = std::max(task.end, start) - start,
                 .failed = task.fate == Fate::Failed};
    const bool ran_before = task.start < begin_;
    if (!ran_before && task.wanted_since) past.wait = start - submit;
    if (!ran_before && !task.wanted_since) {
      lose("tasks whose wait is unknown are submitted at their start time", Errs::Optimistic);
    }
    if (task.fate == Fate::Runs)
      lose("tasks that are still running end when the record ends", Errs::Optimistic);
    if (task.end_is_unknown())
      lose("tasks with an unknown end time end when they were last seen", Errs::Optimistic);
    if (task.executor) lose("left out executor resources and task groups", Errs::Optimistic);
    SnapshotFramework& framework = into_.frameworks[task.role + ' ' + task.framework_name];
    framework.name = task.framework_name;
    framework.role = task.role;
    framework.tasks.push_back({.name = task.id,
                               .agent = ran_before ? agents_[task.agent] : "",
                               .needs = amounts_of(task.resources),
                               .priority = task.priority,
                               .past = past});
  }

  const UsageRecord& record_;
  ClusterSnapshot& into_;
  Time begin_;  // The time at which the replay begins.
  Time end_;
  // Maps each recorded agent id to the id of the agent in the snapshot.
  std::map<std::string, std::string> agents_;
};

}  // namespace

void add_usage_record(const UsageRecord& record, ClusterSnapshot& into) {
  if (record.tasks.empty()) return into.fail("the record has no tasks; expected at least one");
  RecordImport(record, into).run();
}

}  // namespace meseta::planning
