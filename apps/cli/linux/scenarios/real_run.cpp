#include "cli/linux/scenarios/real_run.hpp"

#include <csignal>
#include <map>
#include <optional>
#include <utility>

#include "backends/linux/daemon/scenario/real_world.hpp"
#include "backends/linux/io/os/temporary_folder.hpp"
#include "cli/flags/init_path.hpp"
#include "cli/run/run_scenario.hpp"
#include "engine/base/try.hpp"
#include "planning/money/cost_ledger.hpp"
#include "planning/report/run_recorder.hpp"
#include "planning/run/crash_report.hpp"
#include "planning/run/stopwatch.hpp"
#include "planning/run/victim_watch.hpp"

namespace meseta::cli {

namespace {

// Blocks SIGINT and SIGTERM while it exists. Signals that arrive in the meantime are delivered when
// it is destroyed.
class BlockedSignals {
 public:
  BlockedSignals() {
    sigset_t asked;
    sigemptyset(&asked);
    sigaddset(&asked, SIGINT);
    sigaddset(&asked, SIGTERM);
    sigprocmask(SIG_BLOCK, &asked, &before_);
  }
  ~BlockedSignals() { sigprocmask(SIG_SETMASK, &before_, nullptr); }
  BlockedSignals(const BlockedSignals&) = delete;
  BlockedSignals& operator=(const BlockedSignals&) = delete;

 private:
  sigset_t before_{};
};

// RealVictims derives task launches and ends from the agents' events and reports them to a
// VictimWatch, which tracks preempted tasks. In a simulation, the launcher reports them directly.
class RealVictims {
 public:
  explicit RealVictims(const Census& census) : watch_(census) {}

  [[nodiscard]] const planning::VictimWatch& watch() const { return watch_; }

  void handled(const Handled& what, std::span<const Want> wants) {
    watch_.observe(what.event, what.now);
    if (what.event.body.is<TaskStarted>()) {
      const auto& started = what.event.as<TaskStarted>();
      const auto task = tasks_.find({started.framework, started.task});
      if (task != tasks_.end()) task->second.started = what.now;
    } else if (what.event.body.is<TaskEnded>()) {
      end(what.event.as<TaskEnded>(), what.now);
    }
    for (const Want& want : wants) {
      if (want.verb != Want::Verb::Launch) continue;
      const RunTask& run = want.body.as<RunTask>();
      tasks_[{run.framework, run.task->name}] = {run.task};
      watch_.launched({.framework = run.framework, .task = *run.task}, what.now);
    }
  }

 private:
  struct Task {
    Ref<TaskInfo> info;
    Time started = kTimeMax;
  };

  void end(const TaskEnded& ended, Time now) {
    const auto task = tasks_.extract({ended.framework, ended.task});
    if (!task) return;
    const LaunchWatch::Run run{.framework = ended.framework,
                               .task = *task.mapped().info,
                               .started = task.mapped().started};
    watch_.ended(run, ended.state, now);
    watch_.gone(run, now);
  }

  planning::VictimWatch watch_;
  std::map<TaskId, Task> tasks_;
};

// RealCosts derives task launches and ends from the agents' events and reports them to a
// CostLedger, which computes the cost of the run.
class RealCosts {
 public:
  RealCosts(const Scenario& scenario, const Census& census) : ledger_(scenario, census) {}

  void handled(std::uint32_t agent, const Event& event, std::span<const Want> wants, Duration now) {
    if (event.body.is<TaskEnded>()) {
      const auto& ended = event.as<TaskEnded>();
      const auto task = tasks_.extract({ended.framework, ended.task});
      if (task) ledger_.record_use(agent, ended.framework, *task.mapped(), -1, now);
    }
    for (const Want& want : wants) {
      if (want.verb != Want::Verb::Launch) continue;
      const RunTask& run = want.body.as<RunTask>();
      tasks_[{run.framework, run.task->name}] = run.task;
      ledger_.record_use(agent, run.framework, *run.task, 1, now);
    }
  }
  [[nodiscard]] Money close(Duration end) { return ledger_.close(end); }

 private:
  planning::CostLedger ledger_;
  std::map<TaskId, Ref<TaskInfo>> tasks_;
};

// RealWatch forwards each engine event to the history files and the recorder. It derives the start
// and end of tasks from the events of agents.
class RealWatch final : public Observer {
 public:
  RealWatch(planning::RunHistories& histories, planning::RunRecorder* recorder,
            const Census& census, RealVictims* victims, RealCosts* money)
      : histories_(histories),
        recorder_(recorder),
        census_(census),
        victims_(victims),
        money_(money) {}

  // Sets the world that is observed. It must be called before the first event.
  void watch(RealWorld& world) { world_ = &world; }

  void handled(const Handled& what, std::span<const Want> wants) override {
    histories_.handled(what, wants);
    if (what.event.body.is<Boot>() && what.event.as<Boot>().role == Boot::Role::Agent) {
      agents_[what.target] = what.event.as<Boot>().index;
    }
    const std::uint32_t* const agent = money_ != nullptr ? agents_.find(what.target) : nullptr;
    if (agent != nullptr) money_->handled(*agent, what.event, wants, what.now - world_->begin());
    if (recorder_ != nullptr) notify_recorder(what, wants);
    if (victims_ != nullptr) victims_->handled(what, wants);
  }

 private:
  void notify_recorder(const Handled& what, std::span<const Want> wants) {
    if (!std::exchange(begun_, true)) {
      recorder_->begin(
          {.census = &census_, .cast = &world_->components(), .start = world_->begin()});
      recorder_->set(planning::Recording::AgentsUp, world_->begin(),
                     world_->components().count(Boot::Role::Agent));
    }
    recorder_->handled(what, wants, what.now);
    if (const std::uint32_t* const agent = agents_.find(what.target)) record(*agent, what, wants);
    if (recorder_->failed()) world_->stop();
  }

  void record(std::uint32_t agent, const Handled& what, std::span<const Want> wants) {
    if (what.event.body.is<TaskStarted>()) {
      const auto& started = what.event.as<TaskStarted>();
      recorder_->start(agent, started.framework, started.task, what.now);
    } else if (what.event.body.is<TaskEnded>()) {
      const auto& ended = what.event.as<TaskEnded>();
      Ref<PreemptionCause> cause;
      if (victims_ != nullptr) {
        cause = victims_->watch().cause_of({ended.framework, ended.task}, ended.state);
      }
      recorder_->conclude(agent, ended.framework, ended.task, ended.state, cause);
      recorder_->release(agent, ended.framework, ended.task, what.now);
    }
    for (const Want& want : wants) {
      if (want.verb != Want::Verb::Launch) continue;
      const RunTask& run = want.body.as<RunTask>();
      recorder_->place(agent, run.framework, *run.task, what.now);
    }
  }

  planning::RunHistories& histories_;
  planning::RunRecorder* recorder_;
  const Census& census_;
  RealVictims* victims_;  // The tracker of preempted tasks, or null if preemption is disabled.
  RealCosts* money_;      // The tracker of costs, or null if the scenario has no prices.
  RealWorld* world_ = nullptr;
  bool begun_ = false;
  Lookup<NodeId, std::uint32_t> agents_;
};

planning::RunOutcome outcome_of_world(const RealWorld& world, const Scenario& scenario,
                                      planning::Tally& tally) {
  planning::EndedRun run{.backend = "linux",
                         .scenario = scenario,
                         .cast = world.components(),
                         .loop = world.loop(),
                         .usage = world.usage(),
                         .series = world.series(),
                         .master = world.master().stats(),
                         .frameworks = {},
                         .begin = world.begin(),
                         .end = world.end(),
                         .now = world.end()};
  for (std::uint32_t i = 0; i < world.components().count(Boot::Role::Scheduler); ++i) {
    run.frameworks.push_back(world.framework_id(i));
  }
  planning::RunOutcome outcome = planning::outcome_of(run, tally);
  outcome.interrupted = world.interrupted();
  return outcome;
}

Result<planning::RunOutcome> run_for_real(const planning::RunPlan& plan, const RunOptions& options,
                                          planning::RunHistories& histories,
                                          planning::Progress& progress) {
  const planning::Stopwatch watch;
  // Block signals until the world has started, so that an early Ctrl-C does not leave the temporary
  // folder behind.
  std::optional<BlockedSignals> blocked(std::in_place);
  const auto work = TemporaryFolder::make();
  TRY(work);
  planning::Tally tally(framework_count(plan.scenario));
  if (options.recorder != nullptr) tally.tell(*options.recorder);
  std::optional<RealVictims> victims;
  if (plan.scenario.policy.preemption.enabled)
    tally.set_victim_watch(victims.emplace(tally).watch());
  std::optional<RealCosts> money;
  if (planning::has_prices(plan.scenario)) money.emplace(plan.scenario, tally);
  RealWatch real_watch(histories, options.recorder, tally, victims ? &*victims : nullptr,
                       money ? &*money : nullptr);
  const bool watched = histories.any() || options.recorder != nullptr || victims || money;
  std::optional<Time> begin;
  const auto show = [&](Time now, std::uint64_t events) {
    if (!begin) begin = now;
    if (!progress.due()) return;
    progress.show({.simulated = now - *begin,
                   .real = true,
                   .duration = plan.scenario.duration,
                   .events = events,
                   .tasks_ended = tally.total().ended(),
                   .tasks = tally.total().submitted});
  };
  const auto world = RealWorld::start(plan.scenario, tally,
                                      {.work = (*work)->path(),
                                       .init = path_of_init(),
                                       .observer = watched ? &real_watch : nullptr,
                                       .progress = show});
  TRY(world);
  real_watch.watch(**world);
  blocked.reset();
  const Dispatcher& dispatcher = (*world)->loop().dispatcher();
  const planning::CrashReport crash(plan.again, dispatcher);
  histories.on_failure([&world] { (*world)->stop(); });
  (*world)->run();
  TRY(finish_histories(histories, options, dispatcher));
  planning::RunOutcome outcome = outcome_of_world(**world, plan.scenario, tally);
  if (victims) victims->watch().fill(outcome.summary, (*world)->usage().total());
  if (options.recorder != nullptr) options.recorder->finish((*world)->end());
  if (money) outcome.summary.money = money->close(outcome.summary.simulated);
  outcome.summary.wall = watch.elapsed();
  return outcome;
}

}  // namespace

planning::Backend linux_backend() {
  return {.name = "linux", .run = run_for_real, .strip = planning::strip_for_one_computer};
}

}  // namespace meseta::cli
