#include "harness/tasks/simulated_launcher.hpp"

#include <utility>

#include "api/fields/unmet_fields.hpp"
#include "api/group_labels.hpp"
#include "backends/linux/containers/launcher/task_report.hpp"
#include "engine/base/try.hpp"
#include "model/workload/task_script.hpp"

namespace meseta::harness {

namespace {

constexpr Site kLaunchFailureSite{"played.launch_fails"};
constexpr Site kKillSite{"played.kill"};

}  // namespace

SimulatedLauncher::SimulatedLauncher(const SimulatedTasks::Context& ground, TaskRules rules,
                                     const Choices& choices, FrameworkObserver* framework_observer)
    : world_(ground.world),
      loop_(ground.loop),
      host_(ground.launcher),
      doer_(host_.agenda().enroll(*this)),
      rules_(std::move(rules)),
      choices_(choices),
      framework_observer_(framework_observer),
      containers_(choices),
      simulated_executors_(ground.loop, ground.externals, rules_),
      executors_(ground.real_executors != nullptr ? *ground.real_executors : simulated_executors_),
      first_agent_(world_.cast().count(Boot::Role::Master)),
      machines_(world_.cast().count(Boot::Role::Agent)) {
  host_.set_guest(this);
}

SimulatedLauncher::~SimulatedLauncher() { host_.set_guest(nullptr); }

// Returns the machine of the agent or executor `from`. Returns nothing for an executor that has
// ended, which may still be handling events that were in transit.
std::optional<Place> SimulatedLauncher::place_of(NodeId from) const {
  if (!executors_.has(from)) return host_.place_of(from);
  const Place* const place = executor_places_.find(from);
  return place == nullptr ? std::nullopt : std::optional(*place);
}

Slot SimulatedLauncher::find(const PlacedTask& key) const {
  const Slot* const slot = slots_.find(key);
  return slot == nullptr ? kNoSlot : *slot;
}

Slot SimulatedLauncher::find(NodeId from, FrameworkId framework, const Text& task) const {
  const auto place = place_of(from);
  return place ? find({*place, {framework, task}}) : kNoSlot;
}

bool SimulatedLauncher::launch(NodeId from, const RunTask& run) {
  const TaskInfo& task = *run.task;
  const bool by_executor = executors_.has(from);
  const bool is_executor = !by_executor && task.executor && task.executor->custom;
  if (!by_executor && !is_executor && decode_task_script(task.payload)) return false;
  auto words = is_executor ? api::TaskWords{.has_container = true} : api::task_words(task);
  const auto place = place_of(from);
  if (!words || !place) return by_executor;

  const bool is_real = by_executor && &executors_ != &simulated_executors_;
  const Slot slot =
      admit(from, *place, run,
            is_executor || is_real ? rules_.default_behavior() : rules_.behavior_of(task, *words));
  Process& process = processes_[slot];
  process.is_real = is_real;
  if (is_executor) {
    process.executor = executors_.begin(run, place->value - first_agent_, *this);
    executor_places_.insert(process.executor, *place);
  }
  notify_observer(process, TaskState::Staging);
  if (const auto ready = prepare(process, run, *std::move(words)); !ready) {
    process.refusal = Text(ready.error().message);
  } else if (is_real) {
    return true;
  } else if (fault_occurs(*place, Trouble::FailLaunches, kLaunchFailureSite, launches_)) {
    process.refusal = Text("the fault fail_launches has hit the container");
  }
  if (!machine(*place).order.awaited_by(process.key.id)) schedule_start(slot);
  if (task.group && !by_executor && task.name == task.group->tasks.back()) end_steps(process);
  return true;
}

Slot SimulatedLauncher::admit(NodeId from, Place place, const RunTask& run,
                              const TaskBehavior& play) {
  const PlacedTask key{place, {run.framework, run.task->name}};
  if (const Slot orphan = find(key); orphan != kNoSlot) release(orphan);
  const Slot slot = processes_.make({.key = key,
                                     .info = run.task,
                                     .behavior = play,
                                     .owner = from,
                                     .launched = world_.now(),
                                     .generation = ++launches_,
                                     .outlives_agent = run.checkpoint});
  slots_.insert(key, slot);
  Machine& agent_machine = machine(place);
  if (!agent_machine.info) agent_machine.info = world_.cast().agent(place.value - first_agent_);
  agent_machine.processes.add({slot, launches_}, live_filter());
  return slot;
}

// Creates the task's container. Returns an error for a task that any real agent would refuse to
// start.
Result<void> SimulatedLauncher::prepare(const Process& process, const RunTask& run,
                                        api::TaskWords words) {
  const TaskInfo& task = *run.task;
  const bool by_executor = executors_.has(process.owner);
  Machine& agent_machine = machine(process.key.place);
  ContainerConfig container;
  if (!by_executor && (words.has_container || task.group)) container.spec = api::container_of(task);
  containers_.begin(process.key, task, container.spec, process.key.place.value - first_agent_);
  if (by_executor) return {};

  if (task.group) container.parent = task.executor->name.str();
  container.labels = std::move(words.labels);
  const auto terms = GroupOptions::of(task, container);
  TRY(terms);
  if (!container.spec.problem.empty()) return refuse(container.spec.problem);
  TRY(api::fields::UnmetFields(task).check());
  return task.group ? agent_machine.order.add_task(run, *terms) : Result<void>();
}

// Gives a short running time to each task in `member`'s group that another task waits for. Such a
// task is meant to finish, so it must not run forever by default.
void SimulatedLauncher::end_steps(const Process& member) {
  const auto slot_of = [&](const Text& name) {
    return find({member.key.place, {member.key.id.framework, name}});
  };
  for (const Text& name : member.info->group->tasks) {
    const Slot waiting = slot_of(name);
    if (waiting == kNoSlot || processes_[waiting].phase != Phase::Waiting) continue;
    for (const auto& [key, value] : api::labels_of_task(*processes_[waiting].info)) {
      const Slot step = key == api::kAfterLabel ? slot_of(Text(value)) : kNoSlot;
      if (step == kNoSlot) continue;
      TaskBehavior& play = processes_[step].behavior;
      if (play.by_rule || play.run_time) continue;
      play.run_time = TaskBehavior::kDefaultRunTime;
      schedule(step);
    }
  }
}

bool SimulatedLauncher::check(NodeId from, const RunTask& run, CheckPurpose purpose) {
  const TaskInfo& task = *run.task;
  const Slot slot = find(from, run.framework, task.name);
  if (slot == kNoSlot) return executors_.has(from);
  Process& process = processes_[slot];
  if (process.phase != Phase::Running) return true;
  const std::optional<Duration>& limit = process.behavior.unhealthy_after;
  const bool passes = (!limit || world_.now() < process.starts_at + *limit) &&
                      !troubles().at(process.key.place, Trouble::FailChecks);
  const auto value = simulated_check(task, purpose, passes);
  if (purpose == CheckPurpose::Health) {
    process.unhealthy = !CheckResult{task.supervision->health.kind, value}.healthy();
    if (process.unhealthy) {
      containers_.find(process.key)->health_failure = Text(health_failure(task, value));
    }
  }
  loop_.post(from, TaskChecked{run.framework, task.name, purpose, value}, world_.now());
  return true;
}

bool SimulatedLauncher::kill(NodeId from, FrameworkId framework, const Text& task) {
  const Slot slot = find(from, framework, task);
  if (slot == kNoSlot) return executors_.has(from);
  Process& process = processes_[slot];
  if (process.executor == from) {
    process.behavior.run_time = Duration{};
  } else if (process.phase != Phase::Ended && process.dies_at == kTimeMax) {
    process.dies_at = world_.now() +
                      Duration{troubles().size(process.key.place, Trouble::SlowKills)} +
                      choices_.between(milliseconds(1), milliseconds(20), kKillSite, 0, ++kills_);
    crash_neighbour(slot);
  }
  advance(slot);
  return true;
}

bool SimulatedLauncher::recover(NodeId from, FrameworkId framework, const Text& task) {
  const Slot slot = find(from, framework, task);
  if (slot == kNoSlot) return false;
  Process& process = processes_[slot];
  process.owner = from;
  process.start_unreported = process.phase == Phase::Running;
  process.end_unreported = process.phase == Phase::Ended;
  if (process.executor.valid() && process.phase == Phase::Running) connect(process);
  advance(slot);
  return true;
}

bool SimulatedLauncher::reap(NodeId from, FrameworkId framework, const Text& task) {
  const Slot slot = find(from, framework, task);
  if (slot != kNoSlot && processes_[slot].phase == Phase::Ended) release(slot);
  return slot != kNoSlot;
}

}  // namespace meseta::harness
