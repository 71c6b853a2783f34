#include "planning/run/victim_watch.hpp"

#include <algorithm>
#include <string>

#include "engine/event/messages.hpp"

namespace meseta::planning {

Duration VictimWatch::EvictionPeriods::until(Time time) const {
  const auto later = std::partition_point(spans.begin(), spans.end(),
                                          [time](const Span& span) { return span.begin <= time; });
  if (later == spans.begin()) return {};
  const Span& span = *(later - 1);
  return span.before + (std::min(span.end, time) - span.begin);
}

void VictimWatch::observe(const Event& event, Time now) {
  now_ = now;
  if (!event.body.is<KillTask>()) return;
  const KillTask& kill = event.as<KillTask>();
  const TaskId task{kill.framework, kill.task};
  if (kill.preemption && tasks_.contains(task)) preempted(task, kill.preemption, now);
}

void VictimWatch::preempted(const TaskId& task, const Ref<PreemptionCause>& cause, Time now) {
  Victim& victim = tasks_[task];
  if (victim.cause) return;
  victim.cause = cause;
  const std::uint32_t* const claimant = census_.find(cause->framework);
  if (claimant == nullptr) return;
  EvictionPeriods& clearing = periods_[{*claimant, cause->shape}];
  victim.periods = &clearing;
  if (clearing.victims++ == 0) clearing.spans.push_back({now, kTimeMax, clearing.until(now)});
}

void VictimWatch::launched(const Run& run, Time /*now*/) {
  const TaskId id{run.framework, run.task.name};
  if (tasks_.find(id) == nullptr) tasks_.insert(id, {});
}

Ref<PreemptionCause> VictimWatch::cause_of(const TaskId& task, TaskState state) const {
  const Victim* const victim = state == TaskState::Killed ? tasks_.find(task) : nullptr;
  if (victim == nullptr) return nullptr;
  return victim->cause;
}

void VictimWatch::ended(const Run& run, TaskState state, Time now) {
  const Ref<PreemptionCause> cause = cause_of({run.framework, run.task.name}, state);
  if (!cause) return;
  const std::uint32_t* const framework = census_.find(run.framework);
  CHECK(framework != nullptr);  // A framework subscribes before it launches a task.
  const Usage::Amounts amounts = Usage::amounts_of(*run.task.resources);
  const Duration ran = now - std::min(run.started, now);
  for (Losses* const losses : {&losses_[std::nullopt], &losses_[*framework]}) {
    ++losses->tasks;
    if (cause->loan) ++losses->for_loans;
    for (std::size_t i = 0; i < Usage::kNames; ++i) losses->work[i] += Int128{amounts[i]} * ran.ns;
  }
}

void VictimWatch::gone(const Run& run, Time now) {
  const TaskId id{run.framework, run.task.name};
  const Victim* const victim = tasks_.find(id);
  if (victim == nullptr) return;
  EvictionPeriods* const clearing = victim->periods;
  if (clearing != nullptr && --clearing->victims == 0) clearing->spans.back().end = now;
  tasks_.erase(id);
}

// A scenario's frameworks use the index of a demand as the name of its shape.
bool VictimWatch::explains(const Census::Wait& wait) const {
  const auto found = periods_.find({wait.framework, Text(std::to_string(wait.demand))});
  if (found == periods_.end()) return false;
  const Duration cleared = found->second.until(now_) - found->second.until(now_ - wait.waited);
  return cleared + cleared > wait.waited;
}

VictimWatch::Losses VictimWatch::losses_of(std::optional<std::uint32_t> framework) const {
  const auto found = losses_.find(framework);
  return found == losses_.end() ? Losses{} : found->second;
}

Preemptions VictimWatch::counted(std::optional<std::uint32_t> framework) const {
  const Losses losses = losses_of(framework);
  const auto milli = [&](Usage::Name name) {
    return static_cast<std::int64_t>(
        std::min<Int128>(losses.work[name] / seconds(1).ns, INT64_MAX));
  };
  return {.tasks = losses.tasks,
          .for_loans = losses.for_loans,
          .cpu_seconds_milli = milli(Usage::Cpus),
          .gpu_seconds_milli = milli(Usage::Gpus)};
}

void VictimWatch::fill(Summary& summary, const Usage::Amounts& total) const {
  summary.preempts = true;
  for (const auto& [framework, losses] : losses_) {
    const auto part = [&, &work = losses.work](Usage::Name name) {
      return fraction_of(static_cast<Uint128>(work[name]),
                         static_cast<Uint128>(Int128{total[name]} * summary.simulated.ns));
    };
    Preemptions& to =
        framework ? summary.frameworks_detail[*framework].preemptions : summary.preemptions;
    to = counted(framework);
    to.cpus = part(Usage::Cpus);
    to.gpus = part(Usage::Gpus);
  }
}

}  // namespace meseta::planning
