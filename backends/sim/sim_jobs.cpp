#include "backends/sim/sim_jobs.hpp"

#include <string>
#include <utility>

#include "backends/sim/world.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

SimJobs::SimJobs(Options options, World& world, const ProcessControl& control,
                 const SimClock& clock, SimLauncher& launcher, Checkers& checkers, Census& census,
                 MasterCosts& costs)
    : options_(options),
      world_(world),
      control_(control),
      clock_(clock),
      launcher_(launcher),
      checkers_(checkers),
      census_(census),
      costs_(costs),
      doer_(launcher.agenda().enroll(*this)) {}

void SimJobs::add_agent(std::uint32_t agent, AgentId id) {
  const auto& table = world_.leader()->agents();
  const Slot slot = table.find(id);
  if (agent >= agents_.size()) {
    agents_.resize(agent + std::size_t{1});
    const NodeCapacity total =
        slot == kNoSlot ? NodeCapacity{} : NodeCapacity::of(table[slot].info->resources);
    if (options_.alone) capacity_.add(total);
  }
  Agent& known = agents_[agent];
  known.id = id;
  down_.erase(agent);
  // The master may have forgotten the agent while the message about it was in flight to the
  // framework.
  const NodeId node = slot == kNoSlot ? NodeId{} : table[slot].node;
  if (node.valid() && std::exchange(known.node, node) != node) numbers_[node] = agent;
  if (node.valid() && world_.dispatcher().alive(node)) return;
  numbers_.erase(node);
  lose_agent(agent);
  notify_framework(agent);
}

void SimJobs::vanish(NodeId node) {
  const auto known = numbers_.extract(node);
  if (!known) return;
  lose_agent(known.mapped());
  notify_framework(known.mapped());
}

void SimJobs::notify_framework(std::uint32_t agent) {
  const auto& frameworks = world_.leader()->frameworks();
  const auto& framework = frameworks[frameworks.find(world_.framework_id(options_.framework))];
  Loop& loop = world_.loop();
  loop.deliver(framework_node(), framework.session,
               loop.dispatcher().bodies().make(ExecutorFailure{.agent = agents_[agent].id}),
               world_.now());
}

NodeId SimJobs::framework_node() const {
  return control_.seat(Boot::Role::Scheduler, options_.framework).node;
}

Time SimJobs::after(Time from, Duration span) const {
  const NodeId node = framework_node();
  return std::max(from, clock_.global(node, clock_.local(node, from) + span));
}

void SimJobs::lose_agent(std::uint32_t agent) {
  if (!down_.insert(agent).second) return;
  const std::set<std::uint32_t> one{agent};
  for (auto& [id, job] : jobs_) {
    if (!job.launched) {
      drop(job, one);
      continue;
    }
    // If the job ends at this very instant, its final state is reported, because the framework may
    // count that end before it learns that the agent is lost.
    const auto state = job.ends <= world_.now() ? std::optional(job.state) : std::nullopt;
    for (const Piece& piece : job.pieces.take_on_agents(one)) end(job, piece, state);
  }
}

void SimJobs::drop(Job& job, const std::set<std::uint32_t>& agents) {
  for (const Piece& piece : job.pieces.take_on_agents(agents)) {
    for (std::uint32_t i = 0; !options_.joins && i < piece.tasks(); ++i) {
      census_.refused(options_.framework, *job.tasks[piece.task + i], TaskState::Lost);
    }
  }
}

// The launch is scheduled through the agenda, so that observers see the framework's event before
// the launches that the event causes.
void SimJobs::run(std::uint32_t job, const JobPieces& pieces, std::vector<Ref<TaskInfo>> tasks,
                  Duration delay) {
  Job& entry = jobs_[job];
  CHECK(entry.pieces.all().empty());
  entry = {.pieces = pieces,
           .tasks = std::move(tasks),
           .placed = world_.now(),
           .delay = delay,
           .started = after(world_.now(), delay)};
  drop(entry, down_);
  schedule(job, entry, world_.now());
}

void SimJobs::kill(std::uint32_t job, Duration delay) {
  Job& killed = jobs_.at(job);
  killed.state = TaskState::Killed;
  killed.ends = after(world_.now(), delay);
  if (killed.launched) schedule(job, killed, killed.ends);
}

void SimJobs::preempt(std::uint32_t job, const Victims& victims, Duration delay, TaskState state) {
  const auto found = jobs_.find(job);
  if (found == jobs_.end()) return;
  Job& whole = found->second;
  if (!std::exchange(whole.launched, true)) {
    whole.mark = ++marks_;
    launch(job, whole);
  }
  for (Piece piece : whole.pieces.take_tasks(spans_of(victims))) {
    const std::uint32_t index = std::exchange(piece.task, 0);
    TaskInfo task = *whole.tasks[options_.joins ? 0 : index];
    if (options_.joins) task.name = Text(task.name.str() + '.' + std::to_string(index));
    checkers_.preempted({world_.framework_id(options_.framework), task.name}, victims.at(index),
                        world_.now());
    const std::uint64_t id = std::uint64_t{index + 1} << 32U | job;
    Job& victim = jobs_[id] = {.pieces = JobPieces(std::vector{piece}),
                               .tasks = {make_ref(std::move(task))},
                               .started = whole.started,
                               .ends = after(world_.now(), delay),
                               .state = state,
                               .launched = true};
    schedule(id, victim, victim.ends);
  }
}

void SimJobs::schedule(std::uint64_t id, Job& job, Time at) {
  job.mark = ++marks_;
  launcher_.agenda().add(doer_, at, id, job.mark);
}

void SimJobs::due(std::uint64_t what, std::uint32_t mark, Time) {
  const auto found = jobs_.find(what);
  if (found == jobs_.end() || found->second.mark != mark) return;
  Job& job = found->second;
  if (!std::exchange(job.launched, true)) return launch(found->first, job);
  for (const Piece& piece : job.pieces.all()) end(job, piece, job.state);
  count_messages(job, job.state);
  jobs_.erase(found);
}

template <class Act>
void SimJobs::for_each_run(const Job& job, const Piece& piece, Act act) const {
  const FrameworkId framework = world_.framework_id(options_.framework);
  const std::uint32_t copies = options_.joins ? piece.tasks() : 1;
  for (std::uint32_t i = 0; i < piece.tasks(); i += copies) {
    const NodeId node = agents_[piece.agent + i / piece.tasks_per_agent].node;
    act(LaunchWatch::Run{.place = launcher_.place_of(node),
                         .agent = node,
                         .framework = framework,
                         .task = *job.tasks[options_.joins ? 0 : piece.task + i],
                         .started = job.started,
                         .copies = copies});
  }
}

void SimJobs::launch(std::uint64_t id, Job& job) {
  for (const Piece& piece : job.pieces.all()) begin(job, piece);
  count_messages(job, TaskState::Running);
  if (job.state == TaskState::Killed) return schedule(id, job, job.ends);
  const TaskScript script = decode_task_script(job.tasks[0]->payload).value_or(TaskScript{});
  if (script.outcome == TaskScript::Outcome::Hang) return;
  if (script.outcome == TaskScript::Outcome::Fail) job.state = TaskState::Failed;
  job.ends = after(job.placed, job.delay + script.runs);
  schedule(id, job, job.ends);
}

// Counts the messages that the job's tasks would have caused at the master. This is needed only if
// the framework is alone. Otherwise the master is charged for the framework's allotment calls.
void SimJobs::count_messages(const Job& job, TaskState state) {
  if (!options_.alone) return;
  std::int64_t tasks = 0;
  for (const Piece& piece : job.pieces.all()) tasks += piece.tasks();
  costs_.count_bypassed(state, tasks, world_.now());
}

void SimJobs::begin(const Job& job, const Piece& piece) {
  const Time now = world_.now();
  for_each_run(job, piece, [&](const LaunchWatch::Run& run) {
    launcher_.usage().begin(run.framework, *run.task.resources, run.started, now, run.copies);
    options_.joins ? occupy(job, piece, true) : checkers_.launched(run, now);
  });
}

void SimJobs::occupy(const Job& job, const Piece& piece, bool takes) {
  const Time now = world_.now();
  const TaskInfo& task = *job.tasks[0];
  if (options_.alone) {
    if (!takes) return capacity_.give_back(piece, *task.resources);
    const std::optional<std::uint32_t> full = capacity_.take(piece, *task.resources);
    if (!full) return;
    return checkers_.violated(now, agents_[*full].node,
                              "capacity: " + std::to_string(piece.tasks_per_agent) +
                                  " tasks of job " + task.name.str() +
                                  " run on an agent that has no capacity for them");
  }
  const TaskInfo together{.name = task.name,
                          .resources = make_ref(times(*task.resources, piece.tasks_per_agent))};
  LaunchWatch::Run run{.framework = world_.framework_id(options_.framework),
                       .task = together,
                       .started = job.started};
  for (std::uint32_t agent = piece.agent; agent < piece.agent + piece.agents; ++agent) {
    run.agent = agents_[agent].node;
    run.place = launcher_.place_of(run.agent);
    takes ? checkers_.launched(run, now) : checkers_.gone(run, now);
  }
}

void SimJobs::end(const Job& job, const Piece& piece, std::optional<TaskState> state) {
  const Time now = world_.now();
  for_each_run(job, piece, [&](const LaunchWatch::Run& run) {
    if (state) checkers_.ended(run, *state, now);
    options_.joins ? occupy(job, piece, false) : checkers_.gone(run, now);
    launcher_.usage().end(run.framework, *run.task.resources, run.started, now, run.copies);
  });
}

}  // namespace meseta
