// This part of SimulatedLauncher moves each simulated process through its phases, and reports the
// changes to its owner and to the observer.
#include <algorithm>
#include <csignal>
#include <utility>

#include "backends/linux/containers/launcher/task_report.hpp"
#include "harness/tasks/simulated_launcher.hpp"

namespace meseta::harness {

void SimulatedLauncher::due(std::uint64_t what, std::uint32_t mark, Time) {
  const auto number = static_cast<std::uint32_t>(what);
  if ((what & kMachineBit) != 0) {
    if (machine({number}).mark == mark) end_orphans({number});
  } else if (processes_[number].info && processes_[number].mark == mark) {
    advance(number);
  }
}

void SimulatedLauncher::schedule_start(Slot slot) {
  Process& process = processes_[slot];
  process.phase = Phase::Starting;
  process.starts_at = world_.now() + process.behavior.start +
                      Duration{troubles().size(process.key.place, Trouble::SlowLaunches)};
  schedule(slot);
}

void SimulatedLauncher::advance(Slot slot) {
  using How = ContainerEnd::How;
  Process& process = processes_[slot];
  const Time now = world_.now();
  const auto suffers = [&](Trouble kind) { return troubles().at(process.key.place, kind); };
  if (process.phase == Phase::Starting && process.starts_at <= now &&
      !suffers(Trouble::HungLaunches)) {
    start(process);
  }
  if (process.phase == Phase::Running && process.exits_at() <= now) {
    finish(process, {.how = How::Exited, .code = process.behavior.exit_code});
  }
  if (process.phase != Phase::Ended && process.dies_at <= now && !suffers(Trouble::HungKills)) {
    const Text why = process.unhealthy ? containers_.find(process.key)->health_failure : Text();
    finish(process, {.how = How::Signaled, .code = SIGKILL, .killed = true, .message = why.str()});
  }
  if (process.owner.valid() && !suffers(Trouble::UnseenTasks)) notify_owner(process);
  if (process.phase == Phase::Ended && !process.end_unreported && !process.outlives_agent)
    return release(slot);
  schedule(slot);
}

void SimulatedLauncher::schedule(Slot slot) {
  Process& process = processes_[slot];
  const Time now = world_.now();
  Time next = kTimeMax;
  const auto await = [&](Time at, Trouble wait_reason) {
    const bool held = at <= now && troubles().at(process.key.place, wait_reason);
    next = std::min(next, held ? now + kRetry : at);
  };
  if (process.phase == Phase::Running) next = process.exits_at();
  if (process.phase == Phase::Starting) await(process.starts_at, Trouble::HungLaunches);
  if (process.phase != Phase::Ended) await(process.dies_at, Trouble::HungKills);
  if (process.owner.valid() && (process.start_unreported || process.end_unreported)) {
    await(now, Trouble::UnseenTasks);
  }
  process.mark = ++marks_;
  if (next == kTimeMax) return;
  // An agenda entry cannot be removed when its task is killed. So a distant end time is approached
  // in growing steps, and a stale entry never stays much longer than its task has lived.
  const Duration step = std::max(seconds(30), now - process.launched);
  host_.agenda().add(doer_, std::clamp(next, now, now + step), slot, process.mark);
}

void SimulatedLauncher::start(Process& process) {
  if (!process.refusal.empty()) {
    return finish(process,
                  {.how = ContainerEnd::How::Unlaunchable, .message = process.refusal.str()});
  }
  const Time now = world_.now();
  process.phase = Phase::Running;
  process.starts_at = now;
  process.start_unreported = true;
  if (process.executor.valid()) return connect(process);
  host_.usage().begin(process.key.id.framework, *process.info->resources, now, now);
  notify_observer(process, TaskState::Running);
  reach(process, TaskOrder::Stage::Started);
}

void SimulatedLauncher::connect(const Process& executor) {
  if (!executor.owner.valid()) return;
  const SessionId session = loop_.new_session(executor.executor, executor.owner);
  loop_.post(executor.executor, SessionOpened{executor.owner, session}, world_.now());
}

void SimulatedLauncher::reach(const Process& process, TaskOrder::Stage stage) {
  if (!process.info->group || process.is_real) return;
  TaskOrder& order = machine(process.key.place).order;
  order.set_stage(process.key.id, stage);
  for (const Text& name : process.info->group->tasks) {
    const TaskId id{process.key.id.framework, name};
    const Slot slot = find({process.key.place, id});
    if (slot == kNoSlot || processes_[slot].phase != Phase::Waiting) continue;
    if (!order.awaited_by(id)) schedule_start(slot);
  }
}

void SimulatedLauncher::finish(Process& process, const ContainerEnd& end) {
  process.end = task_report(process.key.id.framework, process.key.id.name, end);
  process.end_unreported = true;
  stop(process, process.end.state);
  if (process.executor.valid()) end_tasks(process, TaskState::Failed);
  if (process.end.state == TaskState::Finished) reach(process, TaskOrder::Stage::Finished);
}

void SimulatedLauncher::end_tasks(const Process& executor, TaskState truth) {
  machine(executor.key.place).processes.for_each(live_filter(), [&](Slot slot) {
    if (processes_[slot].owner != executor.executor) return;
    stop(processes_[slot], truth);
    forget(slot);
  });
}

// Marks the process as ended, and releases its resources and its container. `truth` is the terminal
// state for the observer.
void SimulatedLauncher::stop(Process& process, TaskState truth) {
  const Phase before = std::exchange(process.phase, Phase::Ended);
  if (before == Phase::Ended) return;
  const auto& [framework, name] = process.key.id;
  if (process.executor.valid()) {
    executor_places_.erase(process.executor);
    loop_.post(process.executor, TaskEnded{framework, name}, world_.now());
  } else if (before == Phase::Running) {
    host_.usage().end(framework, *process.info->resources, process.starts_at, world_.now());
  }
  machine(process.key.place).order.forget(process.key.id);
  containers_.end(process.key, *process.info);
  notify_observer(process, truth);
}

void SimulatedLauncher::notify_owner(Process& process) {
  const auto& [framework, name] = process.key.id;
  if (std::exchange(process.start_unreported, false)) {
    loop_.post(process.owner, TaskStarted{framework, name}, world_.now());
  }
  if (std::exchange(process.end_unreported, false)) {
    loop_.post(process.owner, process.end, world_.now());
  }
}

// Removes the process. If it is still running, it ends as lost, without a report to its owner.
void SimulatedLauncher::release(Slot slot) {
  Process& process = processes_[slot];
  if (process.executor.valid() && process.phase != Phase::Ended)
    end_tasks(process, TaskState::Lost);
  stop(process, TaskState::Lost);
  forget(slot);
}

void SimulatedLauncher::forget(Slot slot) {
  const PlacedTask& key = processes_[slot].key;
  machine(key.place).processes.drop();
  slots_.erase(key);
  processes_.release(slot);
}

void SimulatedLauncher::executor_has_ended(NodeId executor, const TaskId& process,
                                           const ContainerEnd& end) {
  const Slot slot = find(executor, process.framework, process.name);
  if (slot == kNoSlot) return;
  finish(processes_[slot], end);
  advance(slot);
}

void SimulatedLauncher::task_has_reached(NodeId executor, const TaskId& task, TaskState state) {
  const Slot slot = find(executor, task.framework, task.name);
  if (slot == kNoSlot || processes_[slot].owner != executor) return;
  Process& process = processes_[slot];
  if (state == TaskState::Running && process.phase == Phase::Waiting) start(process);
  if (!is_terminal(state)) return;
  stop(process, state);
  forget(slot);
}

void SimulatedLauncher::notify_observer(const Process& process, TaskState truth) {
  if (framework_observer_ == nullptr || process.executor.valid()) return;
  const auto& [place, id] = process.key;
  framework_observer_->on_task_state({id.framework, id.name, machine(place).info->hostname.view()},
                                     truth);
}

}  // namespace meseta::harness
