#include "engine/master/launch.hpp"

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/allocator/suspect_cards.hpp"
#include "engine/base/try.hpp"
#include "engine/event/messages.hpp"
#include "engine/event/operation_messages.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/executors.hpp"
#include "engine/master/offered_volumes.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/tasks.hpp"
#include "engine/master/updates.hpp"
#include "engine/master/validation.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::master {

namespace {

constexpr std::string_view kLaunchHasNoId =
    "Launches cannot have an operation id; expected it unset";

// Returns the task with its role and its GPU cards filled in, if it does not specify them. Cards
// are chosen so that as many as possible stay completely free. Cards on which a task has failed are
// chosen last.
Result<Ref<TaskInfo>> add_defaults(const State& m, const Bundle& bundle, const Resources& remainder,
                                   const Ref<TaskInfo>& task) {
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  const Resources& taken = *task->resources;
  const bool needs_role = task->role.empty() && framework.info->roles.size() > 1;
  const bool needs_cards = taken.gpus() > Quantity{} && taken.cards().empty();
  if (!needs_role && !needs_cards) return task;
  TaskInfo info = *task;
  if (needs_role) info.role = framework.roles[bundle.role];
  if (needs_cards && !remainder.cards().empty()) {
    const auto assign = [&](const Resources& from) -> Result<Resources> {
      auto named = taken.assign_cards(from);
      // If all cards of an entry, such as a reserved one, are being avoided, assign_cards() skips
      // that entry without an error. So check that the task got all its GPUs.
      if (named && &from != &remainder && named->cards().total() != taken.gpus()) return refuse("");
      return named;
    };
    const SuspectCards* const suspects = m.allocator->suspect_cards(m.agents[bundle.agent].id);
    auto assigned = suspects == nullptr ? assign(remainder) : suspects->choose(remainder, assign);
    if (!assigned) return refuse(std::move(assigned.error().message));
    info.resources = make_ref(std::move(*assigned));
  }
  return make_ref(std::move(info));
}

// Validates the task on its own, without regard to its executor or the available resources. A task
// without resources could not be parsed, and its payload then holds the error message.
Result<void> validate_alone(const State& m, Bundle& bundle, const TaskInfo& wanted) {
  if (!wanted.resources && !wanted.payload.empty()) {
    return refuse("Task is invalid: " + wanted.payload.str());
  }
  const Text& role = m.frameworks[bundle.framework].roles[bundle.role];
  TRY(validate_task(m, bundle.framework, bundle.agent, role, wanted));
  if (bundle.checked && bundle.checked.same(wanted.resources)) return {};
  TRY(validate_taken(wanted.resources));
  bundle.checked = wanted.resources;
  return {};
}

Result<void> check_payload_limit(const State& m, const Bundle& bundle, std::uint64_t more) {
  const std::uint64_t all = m.agents[bundle.agent].payload_bytes + more;
  if (all <= m.options.described_bytes_per_agent_max) return {};
  return refuse("Tasks and executors of the agent would have descriptions of " +
                std::to_string(all) + " bytes; expected at most " +
                std::to_string(m.options.described_bytes_per_agent_max));
}

// Returns the task with its defaults filled in, or an error if it does not fit into the available
// resources `left`.
Result<Ref<TaskInfo>> check_fit(const State& m, const Bundle& bundle, const Resources& left,
                                const Ref<TaskInfo>& wanted) {
  auto task = add_defaults(m, bundle, left, wanted);
  if (!task) return task;
  const Resources& taken = *(*task)->resources;
  if (!left.contains(taken)) {
    return refuse("Task uses " + to_string(taken) + " but only " + to_string(left) +
                  " is left of the offers");
  }
  return task;
}

// Returns the bundle's resources that are left for tasks, after subtracting the executor's
// resources if the executor is not running yet. Returns an error if the executor is invalid or does
// not fit.
Result<Resources> subtract_executor(const State& m, const Bundle& bundle,
                                    const ExecutorInfo& executor) {
  const Slot known = find_executor(m, bundle.agent, bundle.framework, executor.name);
  if (known != kNoSlot) {
    if (*m.executors[known].info == executor) return bundle.remainder;
    return refuse("Executor '" + executor.name.str() +
                  "' differs from the executor with this id on the agent; expected the same");
  }
  if (auto valid = validate_executor(m.options, executor); !valid) {
    return std::unexpected(std::move(valid.error()));
  }
  if (!bundle.remainder.contains(executor.resources)) {
    return refuse("Executor uses " + to_string(executor.resources) + " but only " +
                  to_string(bundle.remainder) + " is left of the offers");
  }
  return bundle.remainder - executor.resources;
}

void take(Bundle& bundle, const Resources& resources) {
  if (resources.simple()) return bundle.remainder.subtract(resources);
  bundle.remainder.subtract(resources.non_shared());
  bundle.volumes.add(resources.shared());
}

// Adds the executor, and takes its resources from the bundle, if it is not running on the agent
// yet. Returns true if the agent must start the executor.
bool start_executor(State& m, Bundle& bundle, const Ref<ExecutorInfo>& executor, Time now) {
  if (!executor) return false;
  if (find_executor(m, bundle.agent, bundle.framework, executor->name) != kNoSlot) return false;
  take(bundle, executor->resources);
  add_executor(
      m,
      {.info = executor, .agent = bundle.agent, .framework = bundle.framework, .role = bundle.role},
      now);
  return true;
}

// Returns the FrameworkInfo to send with a launch, or null if it is not needed. Custom executors
// need it. In a cluster with an id, the agent also keeps it for a later master that does not know
// the framework.
Ref<FrameworkInfo> owner_for(const State& m, const FrameworkRecord& framework,
                             const Ref<ExecutorInfo>& executor) {
  return m.cluster.valid() || (executor && executor->custom) ? framework.info : nullptr;
}

void record_launch(State& m, Bundle& bundle, Ref<TaskInfo> task, Time now) {
  take(bundle, *task->resources);
  ++m.stats.tasks_launched;
  const Text name = task->name;
  const Slot slot = add_task(m, {.name = name,
                                 .info = std::move(task),
                                 .agent = bundle.agent,
                                 .framework = bundle.framework,
                                 .role = bundle.role});
  if (m.preemption) add_occupant(m, slot, now);
}

// Validates a task and its executor, and checks that both fit into the bundle. Returns the task
// with its defaults filled in, or the first error.
Result<Ref<TaskInfo>> checked_launch(const State& m, Bundle& bundle, const Ref<TaskInfo>& wanted) {
  if (auto valid = validate_alone(m, bundle, *wanted); !valid) {
    return std::unexpected(std::move(valid.error()));
  }
  TRY(check_payload_limit(m, bundle, payload_bytes(*wanted)));
  if (!wanted->executor) {
    if (wanted->command) return check_fit(m, bundle, bundle.remainder, wanted);
    return refuse("Task has neither a command nor an executor; expected one");
  }
  if (wanted->command) return refuse("Task has both a command and an executor; expected one");
  const auto left = subtract_executor(m, bundle, *wanted->executor);
  TRY(left);
  return check_fit(m, bundle, *left, wanted);
}

void launch(State& m, Bundle& bundle, const Ref<TaskInfo>& wanted, const Turn& turn) {
  const auto turn_down_for = [&](StatusReason reason, std::string_view why) {
    turn_down(m, bundle.framework, *wanted, TaskState::Error, reason, Text(why), turn);
  };
  if (const auto allowed = authorize_launch(m, bundle.framework, *wanted, wanted->executor);
      !allowed) {
    return turn_down_for(StatusReason::TaskUnauthorized, allowed.error().message);
  }
  const bool plain = !wanted->executor && (!wanted->resources || wanted->resources->simple());
  auto task = plain ? checked_launch(m, bundle, wanted)
                    : checked_launch(m, bundle,
                                     with_offered_volumes(
                                         wanted, m.allocator->total(m.agents[bundle.agent].id)));
  if (!task) return turn_down_for(StatusReason::TaskInvalid, task.error().message);
  if (!bundle.shapes.empty()) take_copy(m, bundle, *(*task)->resources, {&*task, 1});
  const bool new_executor = start_executor(m, bundle, (*task)->executor, turn.now);
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  turn.out.send(m.agents[bundle.agent].session,
                RunTask{.framework = framework.id,
                        .task = *task,
                        .new_executor = new_executor,
                        .checkpoint = framework.info->checkpoint,
                        .owner = owner_for(m, framework, (*task)->executor)});
  record_launch(m, bundle, std::move(*task), turn.now);
}

using Tasks = std::vector<Ref<TaskInfo>>;

Result<void> validate_alone(const State& m, Bundle& bundle, const Operation::LaunchGroup& group) {
  std::set<Text> names;
  for (const Ref<TaskInfo>& wanted : group.tasks) {
    const std::string name = "Task '" + wanted->name.str() + "': ";
    if (auto valid = validate_alone(m, bundle, *wanted); !valid) {
      return refuse(name + valid.error().message);
    }
    if (wanted->executor) {
      return refuse(name + "Task has an executor; expected only the task group to have one");
    }
    if (!names.insert(wanted->name).second) {
      return refuse(name + "Task is listed twice in its group; expected it once");
    }
  }
  if (!group.executor) return refuse("Task group has no executor; expected one");
  return {};
}

// Validates a task group and checks that it fits into the bundle. Returns its tasks with their
// executor and group filled in, or the first error.
Result<Tasks> checked_launch(const State& m, Bundle& bundle, const Operation::LaunchGroup& group) {
  if (auto valid = validate_alone(m, bundle, group); !valid) {
    return std::unexpected(std::move(valid.error()));
  }
  auto left = subtract_executor(m, bundle, *group.executor);
  if (!left) return std::unexpected(std::move(left.error()));
  Bundle trial = bundle;
  trial.remainder = *std::move(left);
  TaskGroup names;
  for (const Ref<TaskInfo>& wanted : group.tasks) names.tasks.push_back(wanted->name);
  const Ref<TaskGroup> together = make_ref(std::move(names));
  Tasks tasks;
  std::uint64_t bytes = 0;
  for (const Ref<TaskInfo>& wanted : group.tasks) {
    TaskInfo info = *wanted;
    info.executor = group.executor;
    info.group = together;
    bytes += payload_bytes(info);
    auto task = check_fit(m, trial, trial.remainder, make_ref(std::move(info)));
    if (!task) return refuse("Task '" + wanted->name.str() + "': " + task.error().message);
    take(trial, *(*task)->resources);
    tasks.push_back(*std::move(task));
  }
  TRY(check_payload_limit(m, bundle, bytes));
  return tasks;
}

void turn_down(State& m, Slot framework, const Operation::LaunchGroup& group, StatusReason reason,
               std::string_view why, const Turn& turn) {
  const Text message(why);
  for (const Ref<TaskInfo>& task : group.tasks) {
    if (task) turn_down(m, framework, *task, TaskState::Error, reason, message, turn);
  }
}

}  // namespace

void launch(State& m, Bundle& bundle, const Text& id, const Operation::Launch& operation,
            const Turn& turn) {
  for (const Ref<TaskInfo>& wanted : operation.tasks) {
    if (!wanted) continue;
    if (id.empty()) {
      launch(m, bundle, wanted, turn);
    } else {
      turn_down(m, bundle.framework, *wanted, TaskState::Error, StatusReason::TaskInvalid,
                Text(kLaunchHasNoId), turn);
    }
  }
}

void launch(State& m, Bundle& bundle, const Text& id, const Operation::LaunchGroup& asked,
            const Turn& turn) {
  const Resources& total = m.allocator->total(m.agents[bundle.agent].id);
  Operation::LaunchGroup group = asked;
  group.executor = with_offered_volumes(group.executor, total);
  for (Ref<TaskInfo>& task : group.tasks) task = with_offered_volumes(task, total);
  const auto turn_down_for = [&](StatusReason reason, std::string_view why) {
    turn_down(m, bundle.framework, group, reason, why, turn);
  };
  // Authorize the executor's user only for a custom executor, because a built-in executor has no
  // process of its own.
  const Ref<ExecutorInfo> program =
      group.executor && group.executor->custom ? group.executor : nullptr;
  for (const Ref<TaskInfo>& wanted : group.tasks) {
    if (!wanted)
      return turn_down_for(StatusReason::TaskGroupInvalid,
                           "Task group has a task without task info");
    const auto allowed = authorize_launch(m, bundle.framework, *wanted, program);
    if (!allowed)
      return turn_down_for(StatusReason::TaskGroupUnauthorized, allowed.error().message);
  }
  if (!id.empty()) return turn_down_for(StatusReason::TaskGroupInvalid, kLaunchHasNoId);
  auto tasks = checked_launch(m, bundle, group);
  if (!tasks) return turn_down_for(StatusReason::TaskGroupInvalid, tasks.error().message);
  Resources together = group.executor->resources;
  for (const Ref<TaskInfo>& task : *tasks) together += *task->resources;
  take_copy(m, bundle, together, *tasks);
  const bool new_executor = start_executor(m, bundle, group.executor, turn.now);
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  turn.out.send(m.agents[bundle.agent].session,
                RunTaskGroup{.framework = framework.id,
                             .tasks = *tasks,
                             .new_executor = new_executor,
                             .checkpoint = framework.info->checkpoint,
                             .owner = owner_for(m, framework, group.executor)});
  for (Ref<TaskInfo>& task : *tasks) record_launch(m, bundle, std::move(task), turn.now);
}

void turn_down(State& m, Slot framework, const TaskInfo& task, TaskState state, StatusReason reason,
               const Text& message, const Turn& turn) {
  ++m.stats.refusals;
  tell(m, framework,
       {.framework = m.frameworks[framework].id,
        .agent = task.agent,
        .task = task.name,
        .timestamp = turn.now,
        .state = state,
        .latest_state = state,
        .reason = reason,
        .message = message},
       turn);
}

}  // namespace meseta::master
