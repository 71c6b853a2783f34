#include "engine/agent/prefetch.hpp"

#include "engine/base/prefetch.hpp"
#include "engine/event/kind.hpp"

namespace meseta::agent {

namespace {

// Identifies the task that an event refers to. `name` is null if the event refers to no task.
struct Subject {
  FrameworkId framework;
  const Text* name = nullptr;
};

Subject subject_of(const Event& event, int step) {
  switch (event.kind()) {
    case kind_of<RunTask>: {
      const auto& run = event.as<RunTask>();
      if (step > 0) return {run.framework, &run.task->name};
      run.task.prefetch();
      return {};
    }
    case kind_of<AckForward>: {
      const auto& ack = event.as<AckForward>();
      return {ack.framework, &ack.task};
    }
    case kind_of<TaskStarted>: {
      const auto& started = event.as<TaskStarted>();
      return {started.framework, &started.task};
    }
    case kind_of<TaskEnded>: {
      const auto& ended = event.as<TaskEnded>();
      return {ended.framework, &ended.task};
    }
    default:
      return {};
  }
}

}  // namespace

void prefetch(const State& a, const Event& event, int step) {
  if (step == 0) prefetch_lines(&a, sizeof(State));
  const Subject subject = subject_of(event, step);
  if (subject.name == nullptr) return;
  if (step == 0) return subject.name->prefetch();
  if (event.kind() == kind_of<RunTask> && step == 1) return subject.name->prefetch();
  // The task that has ended will soon overwrite the oldest entry in the list of completed tasks.
  if (event.kind() == kind_of<TaskEnded>) {
    const CompletedTask* const oldest = a.completed.replaced(a.options.completed_tasks_max);
    if (oldest != nullptr) step == 1 ? __builtin_prefetch(oldest) : oldest->task.prefetch();
  }
  if (step == 1) {
    a.updates.prefetch();
    return a.tasks.prefetch_entry(subject.framework, *subject.name);
  }
  if (event.kind() == kind_of<RunTask>) {
    return a.tasks.prefetch_entry(subject.framework, *subject.name);
  }
  a.tasks.prefetch_record(subject.framework, *subject.name);
}

}  // namespace meseta::agent
