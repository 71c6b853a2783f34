#include "backends/sim/sim_jobs.hpp"

#include <string>
#include <utility>

#include "backends/sim/world.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

SimJobs::SimJobs(World& world, const ProcessControl& control, SimLauncher& launcher,
                 Checkers& checkers, bool joins)
    : world_(world),
      control_(control),
      launcher_(launcher),
      checkers_(checkers),
      joins_(joins),
      doer_(launcher.agenda().enroll(*this)) {}

void SimJobs::offered(std::uint32_t agent, AgentId id) {
  const auto& table = world_.leader()->agents();
  const auto& record = table[table.find(id)];
  if (agent == agents_.size()) {
    agents_.emplace_back();
    capacity_.add(Room::of(record.info->resources));
  }
  agents_[agent] = {id, record.node};
  numbers_[record.node] = agent;
  down_.erase(agent);
  if (!world_.dispatcher().alive(record.node)) vanish(record.node);
}

void SimJobs::vanish(NodeId node) {
  const auto known = numbers_.extract(node);
  if (!known) return;
  lose(known.mapped());
  tell_framework(known.mapped());
}

void SimJobs::tell_framework(std::uint32_t agent) {
  const auto& frameworks = world_.leader()->frameworks();
  const auto& framework = frameworks[frameworks.find(world_.framework_id(0))];
  Loop& loop = world_.loop();
  loop.deliver(control_.seat(Boot::Role::Scheduler, 0).node, framework.session,
               loop.dispatcher().bodies().make(ExecutorFailure{.agent = agents_[agent].id}),
               world_.now());
}

void SimJobs::lose(std::uint32_t agent) {
  if (!down_.insert(agent).second) return;
  const std::set<std::uint32_t> one{agent};
  for (auto& [id, job] : jobs_) {
    // The framework may count an end of this very instant before it hears of the loss.
    const auto state = job.ends <= world_.now() ? std::optional(job.state) : std::nullopt;
    for (const Piece& piece : job.pieces.take_out(one)) end(job, piece, state);
  }
}

// Through the agenda, so that observers see the framework's event before its launches.
void SimJobs::run(std::uint32_t job, const JobPieces& pieces, std::vector<Ref<TaskInfo>> tasks,
                  Duration delay) {
  Job& made = jobs_[job];
  CHECK(made.pieces.all().empty());
  made = {.pieces = pieces, .tasks = std::move(tasks), .started = world_.now() + delay};
  plan(job, made, world_.now());
}

void SimJobs::kill(std::uint32_t job, Duration delay) {
  Job& killed = jobs_.at(job);
  killed.state = TaskState::Killed;
  killed.ends = world_.now() + delay;
  plan(job, killed, killed.ends);
}

void SimJobs::plan(std::uint32_t id, Job& job, Time at) {
  job.mark = ++marks_;
  launcher_.agenda().add(doer_, at, id, job.mark);
}

void SimJobs::due(std::uint64_t what, std::uint32_t mark, Time) {
  const auto found = jobs_.find(static_cast<std::uint32_t>(what));
  if (found == jobs_.end() || found->second.mark != mark) return;
  Job& job = found->second;
  if (!std::exchange(job.launched, true)) return launch(found->first, job);
  for (const Piece& piece : job.pieces.all()) end(job, piece, job.state);
  jobs_.erase(found);
}

template <class Act>
void SimJobs::for_runs(const Job& job, const Piece& piece, Act act) const {
  const FrameworkId framework = world_.framework_id(0);
  const std::uint32_t copies = joins_ ? piece.tasks() : 1;
  for (std::uint32_t i = 0; i < piece.tasks(); i += copies) {
    const NodeId node = agents_[piece.agent + i / piece.each].node;
    act(LaunchWatch::Run{.place = launcher_.place_of(node),
                         .agent = node,
                         .framework = framework,
                         .task = *job.tasks[joins_ ? 0 : piece.task + i],
                         .started = job.started,
                         .copies = copies});
  }
}

void SimJobs::launch(std::uint32_t id, Job& job) {
  for (const Piece& piece : job.pieces.take_out(down_)) {
    if (joins_) break;
    for_runs(job, piece, [&](LaunchWatch::Run run) {
      run.starts = false;
      checkers_.launched(run, world_.now());
      checkers_.gone(run, world_.now());
    });
  }
  for (const Piece& piece : job.pieces.all()) begin(job, piece);
  const TaskScript script = decode_task_script(job.tasks[0]->payload).value_or(TaskScript{});
  if (script.outcome == TaskScript::Outcome::Hang) return;
  if (script.outcome == TaskScript::Outcome::Fail) job.state = TaskState::Failed;
  job.ends = job.started + script.runs;
  plan(id, job, job.ends);
}

void SimJobs::begin(const Job& job, const Piece& piece) {
  const Time now = world_.now();
  for_runs(job, piece, [&](const LaunchWatch::Run& run) {
    launcher_.usage().begin(run.framework, *run.task.resources, run.started, now, run.copies);
    if (!joins_) return checkers_.launched(run, now);
    const std::optional<std::uint32_t> full = capacity_.take(piece, *run.task.resources);
    if (!full) return;
    checkers_.violated(now, agents_[*full].node,
                       "capacity: " + std::to_string(piece.each) + " tasks of job " +
                           run.task.name.str() + " run on an agent that has no room for them");
  });
}

void SimJobs::end(const Job& job, const Piece& piece, std::optional<TaskState> state) {
  const Time now = world_.now();
  for_runs(job, piece, [&](const LaunchWatch::Run& run) {
    if (state) checkers_.ended(run, *state, now);
    joins_ ? capacity_.give_back(piece, *run.task.resources) : checkers_.gone(run, now);
    launcher_.usage().end(run.framework, *run.task.resources, run.started, now, run.copies);
  });
}

}  // namespace meseta
