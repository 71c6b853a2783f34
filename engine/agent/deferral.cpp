#include "engine/agent/deferral.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/agent/executors.hpp"
#include "engine/agent/launch.hpp"
#include "engine/agent/operations.hpp"
#include "engine/agent/volumes.hpp"
#include "engine/base/probe.hpp"
#include "engine/resources/volume_identity.hpp"

namespace meseta::agent {

namespace {

using Deferred = VolumeWork::Deferred;

// At most this many requests at the front of the queue of deferred requests are examined after each
// event.
constexpr std::size_t kDeferredScanMax = 32;

// A common view of a RunTask or RunTaskGroup message. For any other request, `tasks` is empty.
struct LaunchView {
  FrameworkId framework;
  std::span<const Ref<TaskInfo>> tasks;
  bool new_executor = false;
};

LaunchView launch_in(const Event& event) {
  if (event.body.is<RunTask>()) {
    const auto& run = event.as<RunTask>();
    return {run.framework, {&run.task, 1}, run.new_executor};
  }
  if (!event.body.is<RunTaskGroup>()) return {};
  const auto& run = event.as<RunTaskGroup>();
  return {run.framework, run.tasks, run.new_executor};
}

bool launch_waits(const State& a, const LaunchView& launch, std::span<const Deferred> earlier) {
  const Ref<ExecutorInfo>& executor = launch.tasks.front()->executor;
  Resources needed;
  for (const Ref<TaskInfo>& task : launch.tasks) needed += *task->resources;
  if (executor && !a.executors.there(launch.framework, executor->name))
    needed += executor->resources;
  if (share_a_volume(needed, a.volumes->unstored)) return true;
  const bool lacks = a.inventory.launch_error(needed).reason != StatusReason::None;
  return std::any_of(earlier.begin(), earlier.end(), [&](const Deferred& one) {
    if (one.event.body.is<ApplyOperation>()) {
      return lacks || share_a_volume(needed, one.event.as<ApplyOperation>().to);
    }
    // Tasks of the same executor must stay in order, because the first task starts the executor.
    const LaunchView other = launch_in(one.event);
    const Ref<ExecutorInfo>& other_executor = other.tasks.front()->executor;
    return other.framework == launch.framework && executor && other_executor &&
           other_executor->name == executor->name;
  });
}

bool operation_waits(const State& a, const ApplyOperation& operation,
                     std::span<const Deferred> earlier) {
  const Resources touched = operation.from + operation.to;
  Resources left = a.inventory.total();
  for (const Deferred& one : earlier) {
    if (!one.event.body.is<ApplyOperation>()) continue;
    const auto& before = one.event.as<ApplyOperation>();
    left.subtract_saturating(before.from);
    if (!left.contains(operation.from) || share_a_volume(touched, before.from + before.to))
      return true;
  }
  return false;
}

// Returns true if the request at this position of the queue must keep waiting. For a CREATE that
// can proceed, this starts the creation of the volume, and the request waits until that is done.
bool must_wait(State& a, std::size_t position, const Turn& turn) {
  Deferred& it = a.volumes->deferred[position];
  const std::span<const Deferred> earlier(a.volumes->deferred.data(), position);
  if (!it.event.body.is<ApplyOperation>()) return launch_waits(a, launch_in(it.event), earlier);
  const auto& operation = it.event.as<ApplyOperation>();
  if (it.request != 0 || operation_waits(a, operation, earlier)) return true;
  const Resources created = volumes_not_in(operation.to, operation.from);
  if (created.empty() || !operation_error(a, operation).empty()) return false;
  if (a.volumes->is_changing(created) || volumes_in_use(a, created)) {
    PROBE("volumes: a new volume waits for the end of an old one");
    return true;
  }
  it.request = begin_creation(a, created, turn);
  return true;
}

// If the kill is for a task of a deferred launch, moves the tasks of that launch into the task
// table, so that they can be killed.
void admit_to_kill(State& a, const KillTask& kill, const Turn& turn) {
  std::vector<Deferred>& all = a.volumes->deferred;
  const auto found = std::find_if(all.begin(), all.end(), [&](const Deferred& one) {
    const LaunchView launch = launch_in(one.event);
    return launch.framework == kill.framework &&
           std::any_of(launch.tasks.begin(), launch.tasks.end(),
                       [&](const Ref<TaskInfo>& task) { return task->name == kill.task; });
  });
  if (found == all.end()) return;
  PROBE("volumes: a task is killed while it waits for its volume");
  const LaunchView launch = launch_in(found->event);
  for (const Ref<TaskInfo>& task : launch.tasks) {
    if (a.tasks.find(kill.framework, task->name) != kNoSlot) continue;
    const Slot slot = a.tasks.admit(kill.framework, task);
    a.tasks[slot].phase = Phase::Waiting;
  }
  if (launch.new_executor) a.executors.miss(kill.framework, launch.tasks.front()->executor);
  all.erase(found);
  send_exited_executors(a, turn);
}

}  // namespace

bool defer(State& a, const Turn& turn) {
  const Event& event = turn.event;
  std::vector<Deferred>& all = a.volumes->deferred;
  if (event.body.is<ApplyOperation>()) {
    if (!knows_operation(a, event.as<ApplyOperation>().uuid)) all.push_back({event});
    resume_deferred(a, turn);
    return true;
  }
  if (all.empty() && a.volumes->unstored.empty()) return false;
  if (event.body.is<KillTask>()) admit_to_kill(a, event.as<KillTask>(), turn);
  if (event.body.is<ShutdownFramework>()) {
    std::erase_if(all, [&](const Deferred& one) {
      return launch_in(one.event).framework == event.as<ShutdownFramework>().framework;
    });
  }
  const LaunchView launch = launch_in(event);
  if (launch.tasks.empty() || !launch_waits(a, launch, all)) return false;
  all.push_back({event});
  return true;
}

void resume_deferred(State& a, const Turn& turn) {
  std::vector<Deferred>& all = a.volumes->deferred;
  for (std::size_t position = 0; position < std::min(all.size(), kDeferredScanMax);) {
    if (must_wait(a, position, turn)) {
      ++position;
      continue;
    }
    const Event event = std::move(all[position].event);
    all.erase(all.begin() + static_cast<std::ptrdiff_t>(position));
    if (event.body.is<ApplyOperation>()) on_apply_operation(a, event.as<ApplyOperation>(), turn);
    if (event.body.is<RunTask>()) on_run_task(a, event.as<RunTask>(), turn);
    if (event.body.is<RunTaskGroup>()) on_run_task_group(a, event.as<RunTaskGroup>(), turn);
  }
}

}  // namespace meseta::agent
