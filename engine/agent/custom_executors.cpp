#include "engine/agent/custom_executors.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace meseta {

namespace {

// How many updates are remembered per executor to detect duplicates. This is more than an executor
// resends after a lost session.
constexpr std::size_t kReceivedMax = 1024;
// The limit on the bytes of a task's updates that the framework has not acknowledged.
constexpr std::size_t kUnackedBytesMax = std::size_t{16} << 20U;
// The prefix of an executor's process name. A task name cannot contain this character.
constexpr char kProcessPrefix = '/';

// Returns the approximate size of an update in bytes. The constant is an estimate for the fields
// that are not counted.
std::size_t size_of(const StatusDetails& update) {
  return 256 + update.data.size() + update.known.size();
}

template <class List, class Is>
auto* first_of(List& list, Is is) {
  const auto found = std::find_if(list.begin(), list.end(), is);
  return found == list.end() ? nullptr : &*found;
}

auto named(const Text& name) {
  return [&name](const auto& task) { return task.info->name == name; };
}

// Returns the resources of the executor plus those of its tasks. Tasks that have not been sent yet
// are included, because the executor may start a task as soon as it receives it.
Resources needs_of(const CustomExecutor& executor) {
  Resources needs = executor.info->resources;
  for (const CustomExecutor::Task& task : executor.tasks) needs += *task.info->resources;
  return needs;
}

Text role_of(const CustomExecutor& executor) {
  return executor.tasks.empty() ? Text() : executor.tasks.front().info->role;
}

Duration grace_of(const CustomExecutors::Options& options, const CustomExecutor& executor) {
  if (options.read_grace == nullptr) return options.shutdown_grace;
  return options.read_grace(*executor.info).value_or(options.shutdown_grace);
}

void resize(const CustomExecutor& executor, Outbox& out) {
  out.resize(executor.framework, process_name(executor.info->name), needs_of(executor));
}

void record_received(CustomExecutor& executor, CustomExecutor::Heard received) {
  if (executor.heard.size() == kReceivedMax) executor.heard.erase(executor.heard.begin());
  executor.heard.push_back(received);
}

TaskStatus end_of(const CustomExecutor& executor, const CustomExecutor::Task& task,
                  const TaskEnded& ended, Time now) {
  const bool unknown = ended.state == TaskState::Gone && ended.reason == StatusReason::None;
  TaskStatus status{.timestamp = now, .message = ended.message, .state = TaskState::Failed};
  if (executor.recovered && (unknown || executor.overdue)) {
    status.message = Text("The task's executor did not reregister after the agent restarted");
    // An executor that was still running may have started the task without sending an update. So
    // the task counts as never started only if the launcher does not know the executor's process.
    const bool unstarted = task.silent && unknown;
    status.state = unstarted ? TaskState::Dropped : TaskState::Gone;
    status.reason =
        unstarted ? StatusReason::AgentRestarted : StatusReason::ExecutorReregistrationTimeout;
  } else if (executor.overdue && !executor.started) {
    status.message = Text("The container of the task's executor did not start in time");
    status.reason = StatusReason::ContainerLaunchFailed;
  } else if (executor.overdue) {
    status.message = Text("The task's executor did not register in time");
    status.reason = StatusReason::ExecutorRegistrationTimeout;
  } else {
    if (ended.reason == StatusReason::ContainerPreempted) status.state = TaskState::Gone;
    status.reason =
        ended.reason == StatusReason::None ? StatusReason::ExecutorTerminated : ended.reason;
  }
  return status;
}

}  // namespace

Text process_name(const Text& executor) { return Text(kProcessPrefix + executor.str()); }

CustomExecutors::Executor* CustomExecutors::find(FrameworkId framework, const Text& name) {
  return first_of(executors_, [&](const Executor& one) {
    return one.framework == framework && one.info->name == name;
  });
}

CustomExecutors::Executor* CustomExecutors::find(SessionId session) {
  if (!session.valid()) return nullptr;
  return first_of(executors_, [&](const Executor& one) { return one.session == session; });
}

std::pair<FrameworkId, Text> CustomExecutors::identify(SessionId session) const {
  const auto* const found =
      first_of(executors_, [&](const Executor& one) { return one.session == session; });
  if (found == nullptr) return {};
  return {found->framework, found->info->name};
}

void CustomExecutors::prepare(ExecutorAccepted executor, bool checkpoint) {
  executors_.push_back({.framework = executor.framework,
                        .info = std::move(executor.executor),
                        .owner = std::move(executor.owner),
                        .number = ++last_number_,
                        .checkpoint = checkpoint});
}

bool CustomExecutors::cancel(FrameworkId framework, const Text& executor) {
  return std::erase_if(executors_, [&](const Executor& one) {
           return one.framework == framework && one.info->name == executor;
         }) > 0;
}

bool CustomExecutors::assign(FrameworkId framework, const Ref<TaskInfo>& task, Time now,
                             Outbox& out) {
  Executor* const existing = find(framework, task->executor->name);
  if (existing == nullptr || existing->phase == Phase::Ending) {
    reports_.push_back({framework,
                        task->name,
                        {.timestamp = now,
                         .message = Text("The task's executor terminated before it got the task"),
                         .state = TaskState::Dropped,
                         .reason = StatusReason::ExecutorTerminated}});
    return false;
  }
  Executor& executor = *existing;
  executor.tasks.push_back({.info = task});
  send_tasks(executor, out);
  if (executor.phase != Phase::Absent) return false;
  executor.phase = Phase::Starting;
  out.launch(process_of(executor, task->agent));
  out.arm(options_.alarm, executor.number, now + options_.registration_timeout);
  return true;
}

RunTask CustomExecutors::process_of(const Executor& executor, AgentId agent) const {
  const ExecutorInfo& info = *executor.info;
  const Text user = info.user.empty() && executor.owner ? executor.owner->user : info.user;
  // The framework's description is passed on only if the cluster has an id or the framework has
  // chosen its own id. Recorded histories of other runs do not contain the description.
  const bool described = executor.owner && (agent.cluster.valid() || !executor.owner->id.empty());
  return {.framework = executor.framework,
          .task = make_ref(TaskInfo{.name = process_name(info.name),
                                    .agent = agent,
                                    .resources = make_ref(needs_of(executor)),
                                    .role = role_of(executor),
                                    .user = user,
                                    .kill_grace = grace_of(options_, executor),
                                    .executor = executor.info,
                                    .command = false,
                                    .payload = info.payload}),
          .checkpoint = executor.checkpoint,
          .owner = described ? executor.owner : nullptr};
}

std::vector<RunTask> CustomExecutors::launched(AgentId agent) const {
  std::vector<RunTask> all;
  for (const Executor& executor : executors_) {
    if (executor.phase != Phase::Absent) all.push_back(process_of(executor, agent));
  }
  return all;
}

void CustomExecutors::recover(ExecutorAccepted known, Time now, Outbox& out) {
  prepare(std::move(known), true);
  Executor& executor = executors_.back();
  executor.phase = Phase::Starting;
  executor.recovered = true;
  out.recover(executor.framework, process_name(executor.info->name));
  out.arm(options_.alarm, executor.number, now + options_.reregistration_timeout);
}

void CustomExecutors::recover(FrameworkId framework, const Ref<TaskInfo>& task, bool silent) {
  Executor* const executor = find(framework, task->executor->name);
  executor->tasks.push_back({.info = task, .given = true, .silent = silent});
}

void CustomExecutors::recover_heard(FrameworkId framework, const TaskInfo& task,
                                    const Ref<StatusDetails>& update) {
  Executor* const executor = find(framework, task.executor->name);
  if (executor != nullptr && update) record_received(*executor, {update->said, true});
}

// Sends the executor all tasks that have not been sent yet. The tasks of a group are sent in one
// message, once all of them have been assigned.
void CustomExecutors::send_tasks(Executor& executor, Outbox& out) {
  if (!executor.session.valid()) return;
  resize(executor, out);
  for (const Task& first : executor.tasks) {
    if (first.given) continue;
    LaunchTasks message;
    const auto goes_along = [&](const Task& task) {
      return &task == &first ||
             (first.info->group && !task.given && task.info->group == first.info->group);
    };
    for (const Task& task : executor.tasks) {
      if (goes_along(task)) message.tasks.push_back(task.info);
    }
    if (first.info->group && message.tasks.size() < first.info->group->tasks.size()) continue;
    for (const Ref<TaskInfo>& task : message.tasks) {
      Task& given = *first_of(executor.tasks, named(task->name));
      given.given = given.silent = true;
    }
    out.send(executor.session, std::move(message));
  }
}

bool CustomExecutors::kill(FrameworkId framework, const TaskInfo& task,
                           std::optional<Duration> grace, Time now, Outbox& out) {
  Executor* const executor = find(framework, task.executor->name);
  if (executor == nullptr) return true;
  Task* const entry = first_of(executor->tasks, named(task.name));
  if (entry == nullptr) return true;
  if (entry->given) {
    // Remember the kill, so that it can be resent when the executor reregisters.
    if (grace || !entry->killed) entry->killed = grace.value_or(task.kill_grace);
    entry->has_explicit_grace |= grace.has_value();
    if (executor->session.valid()) {
      out.send(executor->session, KillTask{framework, task.name, grace});
    }
    return true;
  }
  report(*executor, *entry,
         {.timestamp = now,
          .message = Text("The task was killed before its executor got it"),
          .state = TaskState::Killed,
          .reason = StatusReason::TaskKilledDuringLaunch});
  std::erase_if(executor->tasks, named(task.name));
  if (executor->phase == Phase::Starting && executor->tasks.empty()) {
    end(*executor, out);
  } else if (executor->session.valid()) {
    resize(*executor, out);
  }
  return false;
}

void CustomExecutors::subscribe(const SubscribeExecutor& message, SessionId session,
                                const Host& host, Time now, Outbox& out) {
  Executor* const executor = find(message.framework, message.executor);
  if (executor == nullptr || executor->phase == Phase::Absent || executor->phase == Phase::Ending) {
    return out.send(session, ShutdownExecutor{message.framework, host.id, message.executor});
  }
  if (executor->session.valid()) out.close(executor->session);
  executor->session = session;
  if (std::exchange(executor->phase, Phase::Running) == Phase::Starting) {
    out.disarm(options_.alarm, executor->number);
  }
  out.send(session, ExecutorSubscribed{.framework = message.framework,
                                       .executor = executor->info,
                                       .owner = executor->owner,
                                       .agent = host.id,
                                       .host = host.info});
  for (const ExecutorUpdate& pending : message.updates) update(pending, session, out);
  executor->recovered = false;
  const bool had_tasks = !executor->tasks.empty();
  drop_unknown(*executor, message, now);
  // Shut the executor down if all its tasks were dropped before it had sent any update.
  if (had_tasks && executor->tasks.empty() && executor->heard.empty()) {
    return shut_down(*executor, now, out);
  }
  for (const Task& task : executor->tasks) {
    if (!task.killed) continue;
    out.send(session, KillTask{executor->framework, task.info->name,
                               task.has_explicit_grace ? task.killed : std::nullopt});
  }
  send_tasks(*executor, out);
}

// Reports as dropped each task that was sent to the executor but that the executor does not know.
// Such a task was lost when the session or the agent's process ended.
void CustomExecutors::drop_unknown(Executor& executor, const SubscribeExecutor& message, Time now) {
  std::erase_if(executor.tasks, [&](const Task& task) {
    if (!task.silent) return false;
    const std::vector<Text>& known = message.tasks;
    if (std::find(known.begin(), known.end(), task.info->name) != known.end()) return false;
    report(executor, task,
           {.timestamp = now,
            .message = Text("The task never reached its executor"),
            .state = TaskState::Dropped,
            .reason = StatusReason::AgentRestarted});
    return true;
  });
}

void CustomExecutors::update(const ExecutorUpdate& message, SessionId session, Outbox& out) {
  Executor* const executor = find(session);
  if (executor == nullptr) return;
  Task* const task = first_of(executor->tasks, named(message.task));
  const Uuid& executor_uuid = message.details->said;
  const CustomExecutor::Heard* const known = first_of(
      executor->heard, [&](const CustomExecutor::Heard& one) { return one.uuid == executor_uuid; });
  if (known != nullptr && !known->durable)
    return;  // This is a duplicate. The original update is acknowledged when it becomes durable.
  if (known != nullptr || task == nullptr || !task->given) {
    return out.send(session, ExecutorAcknowledged{message.task, executor_uuid});
  }
  if (task->untold > kUnackedBytesMax && !is_terminal(message.state)) return;
  task->untold += size_of(*message.details);
  record_received(*executor, {executor_uuid, false});
  task->silent = false;
  report(*executor, *task,
         {.timestamp = message.timestamp,
          .message = message.message,
          .state = message.state,
          .source = StatusSource::Executor,
          .reason = message.reason,
          .details = message.details});
  if (!is_terminal(message.state)) return;
  std::erase_if(executor->tasks, named(message.task));
  resize(*executor, out);
}

void CustomExecutors::acknowledge(FrameworkId framework, const TaskInfo& task,
                                  const Ref<StatusDetails>& update, Outbox& out) {
  Executor* const executor =
      update && task.executor ? find(framework, task.executor->name) : nullptr;
  if (executor == nullptr) return;
  for (CustomExecutor::Heard& received : executor->heard)
    received.durable |= received.uuid == update->said;
  if (executor->session.valid()) {
    out.send(executor->session, ExecutorAcknowledged{task.name, update->said});
  }
}

void CustomExecutors::delivered(FrameworkId framework, const TaskInfo& task,
                                const Ref<StatusDetails>& update) {
  Executor* const executor =
      update && task.executor ? find(framework, task.executor->name) : nullptr;
  Task* const entry = executor == nullptr ? nullptr : first_of(executor->tasks, named(task.name));
  if (entry != nullptr) entry->untold -= std::min(entry->untold, size_of(*update));
}

void CustomExecutors::forward(const MessageToExecutor& message, Outbox& out) {
  const Executor* const executor = find(message.framework, message.executor);
  if (executor != nullptr && executor->session.valid()) out.send(executor->session, message);
}

void CustomExecutors::shut_down(const ShutdownExecutor& message, Time now, Outbox& out) {
  Executor* const executor = find(message.framework, message.executor);
  if (executor != nullptr) shut_down(*executor, now, out);
}

void CustomExecutors::shut_down(std::optional<FrameworkId> framework, Time now, Outbox& out) {
  for (Executor& executor : executors_) {
    if (!framework || executor.framework == *framework) shut_down(executor, now, out);
  }
}

void CustomExecutors::shut_down(Executor& executor, Time now, Outbox& out) {
  if (executor.phase == Phase::Absent || executor.phase == Phase::Ending) return;
  if (!executor.session.valid()) return end(executor, out);
  executor.phase = Phase::Ending;
  out.send(executor.session, ShutdownExecutor{executor.framework, {}, executor.info->name});
  out.arm(options_.alarm, executor.number, now + grace_of(options_, executor));
}

void CustomExecutors::end(Executor& executor, Outbox& out) {
  if (executor.phase == Phase::Starting) out.disarm(options_.alarm, executor.number);
  executor.phase = Phase::Ending;
  out.kill(executor.framework, process_name(executor.info->name), Duration{});
}

void CustomExecutors::closed(SessionId session) {
  Executor* const executor = find(session);
  if (executor != nullptr) executor->session = {};
}

void CustomExecutors::alarm(std::uint64_t owner, Outbox& out) {
  Executor* const executor =
      first_of(executors_, [&](const Executor& one) { return one.number == owner; });
  if (executor == nullptr) return;
  executor->overdue = executor->phase == Phase::Starting;
  executor->phase = Phase::Ending;
  out.kill(executor->framework, process_name(executor->info->name), Duration{});
}

void CustomExecutors::on_started(const TaskStarted& report_of) {
  const std::string_view name = report_of.task.view();
  if (!name.starts_with(kProcessPrefix)) return;
  Executor* const executor = find(report_of.framework, Text(name.substr(1)));
  if (executor != nullptr) executor->started = true;
}

bool CustomExecutors::ended(const TaskEnded& report_of, Time now, Outbox& out) {
  std::string_view name = report_of.task.view();
  if (!name.starts_with(kProcessPrefix)) return false;
  name.remove_prefix(1);
  Executor* const executor = find(report_of.framework, Text(name));
  if (executor == nullptr || executor->phase == Phase::Absent) return true;
  out.disarm(options_.alarm, executor->number);
  for (const Task& task : executor->tasks) {
    report(*executor, task, end_of(*executor, task, report_of, now));
  }
  if (executor->checkpoint) out.reap(report_of.framework, report_of.task);
  exits_.push_back({executor->framework, executor->info, report_of.status, executor->checkpoint});
  cancel(report_of.framework, Text(name));
  return true;
}

void CustomExecutors::report(const Executor& executor, const Task& task, TaskStatus status) {
  reports_.push_back({executor.framework, task.info->name, std::move(status)});
}

}  // namespace meseta
