#include "harness/trials/trial_phases.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

#include "engine/base/number_text.hpp"
#include "engine/loop/loop.hpp"
#include "harness/faults/external_faults.hpp"
#include "harness/front/served_cluster.hpp"
#include "harness/judge/judge.hpp"
#include "harness/processes/descendants.hpp"
#include "harness/trials/fair_clock.hpp"
#include "harness/trials/presence.hpp"
#include "harness/trials/trial_command.hpp"
#include "harness/trials/use_meter.hpp"
#include "harness/world/live_world.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "planning/run/run_outcome.hpp"

namespace meseta::harness {

namespace {

constexpr std::uint64_t kTicksPerMeasurement = 5;
constexpr std::int64_t kGuessedRanMilli = 100;
// How long a condition must hold before a phase ends. Messages in transit arrive within this time.
constexpr Duration kSteady = seconds(1);
constexpr Duration kCommandGrace = seconds(1);
constexpr Duration kRestartPause = seconds(1);
// The maximum number of restarts of the command after the cluster has recovered.
constexpr std::uint32_t kLateRestartsMax = 5;
constexpr std::int64_t kSettlesMax = 10;
// The trial is abandoned if the cluster has not recovered after both kRecoveryMax of real time and
// kSimulatedRecoveryMax of simulated time.
constexpr Duration kRecoveryMax = minutes(1);
constexpr Duration kSimulatedRecoveryMax = minutes(30);

// Returns true if the scenario has a fault that never heals by itself. Such a fault needs the whole
// duration to show its effect.
bool has_endless_fault(const Scenario& scenario) {
  const auto lasts = [](const FaultSpec& fault) {
    return !fault.heal && fault_kind(fault.kind).heals != FaultKind::Heals::AtOnce;
  };
  return std::ranges::any_of(scenario.faults, lasts) ||
         std::ranges::any_of(scenario.external.faults, [&](const ExternalFault& fault) {
           return fault.kind == ExternalFault::Kind::OfCluster && !fault.heal &&
                  lasts(fault.cluster);
         });
}

class TrialPhases {
 public:
  TrialPhases(const TrialSetting& setting, const std::vector<Goal>& goals)
      : setting_(setting),
        options_(setting.options),
        command_(setting),
        judge_({.clock = [this] { return now(); },
                .settle = options_.settle,
                .goals = goals,
                .cluster_goals = [this] { return results_of_cluster(); },
                .shares_cluster = !setting.trial.scenario.frameworks.empty(),
                .has_faults = has_faults(setting.trial.scenario),
                .real_addresses = setting.trial.scenario.external.real_addresses,
                .real_executors = setting.trial.scenario.external.real_executors,
                .wanted_tasks = setting.trial.scenario.external.wanted_tasks,
                .duration = *setting.trial.scenario.duration,
                .simulated = [this] { return simulated(); }}) {
    std::ranges::copy_if(goals, std::back_inserter(cluster_goals_),
                         [](const Goal& goal) { return !is_external(goal); });
  }

  TrialOutcome run() {
    ServedCluster::Options options{.seed = setting_.trial.seed,
                                   .speed_milli = options_.speed_milli,
                                   .port = setting_.port,
                                   .zookeeper = setting_.zookeeper,
                                   .starter = setting_.starter,
                                   .awaits_framework = true,
                                   .framework_observer = &presence_};
    if (!cluster_goals_.empty()) options.goals = &cluster_goals_;
    auto cluster = ServedCluster::start(setting_.trial.scenario, std::move(options));
    if (!cluster) return {.error = cluster.error().message};
    cluster_ = std::move(*cluster);
    faults().hooks().kill = [this] { kill_command(); };
    faults().hooks().restart = [this] { --kills_; };
    cluster_->after({}, [this] { tick(); });
    cluster_->run();

    if (const auto violations = world().violations(); !violations.empty()) {
      outcome_ = {.error = "a bug in Meseta, not in the framework: " + violations.front()};
    }
    if (const std::string why = cluster_->zookeeper_error(); !why.empty())
      outcome_ = {.error = "a failure of ZooKeeper, not of the framework: " + why};
    outcome_.injected = faults().injected();
    outcome_.tasks = judge_.tasks_launched();
    outcome_.events = world().loop().dispatcher().events();
    outcome_.simulated = simulated();
    outcome_.availability_millionths =
        judge_.outage().availability().present ? judge_.outage().availability().value : -1;
    outcome_.longest_outage = judge_.outage().longest;
    return outcome_;
  }

 private:
  enum class Phase : std::uint8_t {
    Start,
    Launch,
    Faults,
    Heal,
    Alone,
    Review,
    Resubscribe,
    Settle,
    Judge,
    Ended
  };

  [[nodiscard]] LiveWorld& world() const { return cluster_->world(); }
  [[nodiscard]] ExternalFaults& faults() const { return cluster_->faults(); }
  [[nodiscard]] Time now() const { return clock_.now(real_.elapsed()); }
  [[nodiscard]] Duration simulated() const {
    const auto begun = world().begun();
    return begun ? world().now() - *begun : Duration{};
  }

  std::vector<GoalResult> results_of_cluster() {
    planning::RunOutcome figures = world().outcome();
    planning::add_goal_results(cluster_goals_, figures);
    return figures.summary.goals;
  }

  void enter(Phase phase) {
    phase_ = phase;
    entered_ = unsteady_at_ = now();
    entered_simulated_ = simulated();
    recovered_at_.reset();
  }

  void abandon(std::string why) {
    outcome_.error = std::move(why);
    enter(Phase::Ended);
  }

  void tick() {
    const Time before = ticked_;
    clock_.tick(real_.elapsed());
    ticked_ = now();
    if (++setting_.board.ticks % kTicksPerMeasurement == 0) measure();
    if (phase_ == Phase::Faults && !is_starting()) active_ = active_ + (ticked_ - before);
    if (phase_ == Phase::Start) await_subscription();
    if (phase_ != Phase::Ended) supervise();
    if (is_asked_to_end()) abandon("the trial was stopped by a signal");
    advance();
    if (phase_ == Phase::Ended) return cluster_->stop();
    cluster_->after(FairClock::kTick, [this] { tick(); });
  }

  // Advances by at most one phase per tick, so that the simulation runs before the next phase
  // examines it.
  void advance() {
    if (phase_ == Phase::Launch) return await_launch();
    if (phase_ == Phase::Faults) return await_faults();
    if (phase_ == Phase::Heal) return await_healing();
    if (phase_ == Phase::Alone) return await_goals();
    if (phase_ == Phase::Review) return await_review();
    if (phase_ == Phase::Resubscribe) return await_resubscription();
    if (phase_ == Phase::Settle) return await_settling();
    if (phase_ == Phase::Judge) await_verdict();
  }

  void measure() {
    const TrialUse use = meter_.measure(setting_.starter == nullptr ? 0 : setting_.starter->pid());
    clock_.excuse(use.waited);
    const std::int64_t thousandth = std::max(use.span, FairClock::kTick).ns / 1'000;
    setting_.board.ran_milli = use.ran.ns / thousandth;
    setting_.board.waited_milli = use.waited.ns / thousandth;
    setting_.board.memory_bytes = use.memory_bytes;
  }

  void kill_command() {
    ++kills_;
    poll_exit();
    // Do not kill and restart a framework that has finished its work, because it would do the work
    // again.
    if (!command_.is_running() || presence_.torn_down() || seems_ended()) return;
    command_.kill();
    judge_.command_killed();
    start_at_ = now();
  }

  // Returns true if the processes that the command left behind may be only helper processes. A
  // command that exits with 0 after a subscription leaves either the framework itself, as a start
  // script does, or helpers. A later subscription proves that it is the framework.
  [[nodiscard]] bool may_be_helpers() const {
    return command_.has_detached() && subscriptions_at_exit_ == presence_.subscriptions();
  }
  [[nodiscard]] bool seems_ended() const { return may_be_helpers() && !presence_.connected(); }

  void poll_exit() {
    if (!command_.has_detached()) {
      subscriptions_at_exit_.reset();
      if (!was_starting_) subscriptions_at_exit_ = presence_.subscriptions();
    }
    if (const auto status = command_.take_exit(!presence_.torn_down()))
      note_exit(may_be_helpers() ? 0 : *status);
  }

  void supervise() {
    poll_exit();
    was_starting_ = is_starting();
    if (!start_at_ || now() < *start_at_ || kills_ > 0) return;
    start_at_.reset();
    if (const auto started = command_.start(); !started) return abandon(started.error().message);
    judge_.command_started();
    started_ = now();
    subscriptions_before_ = presence_.subscriptions();
  }

  void note_exit(int status) {
    if (phase_ == Phase::Start) {
      return abandon("the command " + exit_in_words(status) + " before it subscribed" + advice());
    }
    judge_.command_exited(WIFSIGNALED(status) ? Judge::Exit{.signal = WTERMSIG(status)}
                                              : Judge::Exit{.status = WEXITSTATUS(status)});
    unsteady_at_ = now();
    const bool is_late = phase_ > Phase::Heal || recovered_at_;
    if (phase_ == Phase::Alone || phase_ == Phase::Review) enter(Phase::Heal);
    if (!options_.restart || status == 0 || presence_.torn_down()) return;
    if (is_late && ++late_restarts_ > kLateRestartsMax) return;
    start_at_ = now() + kRestartPause;
    if (phase_ > Phase::Heal) enter(Phase::Resubscribe);
  }

  [[nodiscard]] bool has_ended() const { return !command_.is_running() && !start_at_; }

  // Returns true if the command is about to be started, or has started but not yet subscribed and
  // is still within its start timeout.
  [[nodiscard]] bool is_starting() const {
    return start_at_ ||
           (command_.is_running() && presence_.subscriptions() == subscriptions_before_ &&
            now() - started_ < options_.start_timeout);
  }

  // Returns how long the framework has to subscribe again. A v0 driver gets at least the start
  // timeout, because it may look for a new leader only every 30 s.
  [[nodiscard]] Duration time_to_resubscribe() const {
    return presence_.uses_v0() ? std::max(options_.start_timeout, options_.settle)
                               : options_.settle;
  }

  [[nodiscard]] std::string advice() const {
    if (!presence_.last_refusal().empty())
      return "; the master refused it: " + presence_.last_refusal();
    const bool is_reported =
        has_placeholder(options_, "{master}") || has_placeholder(options_, "{zk}");
    return is_reported ? ""
                       : "; it gets the master's address in MESOS_MASTER, or in place of {master}";
  }

  // Returns true once the condition has been true at every tick for kSteady.
  bool has_held(bool condition) {
    if (!condition) unsteady_at_ = now();
    return now() - unsteady_at_ >= kSteady;
  }

  // Returns true if the cluster has recovered from all faults at some point in this phase. Abandons
  // the trial if the recovery takes too long.
  bool has_recovered() {
    if (!recovered_at_ && faults().pending() == 0 && world().has_recovered()) recovered_at_ = now();
    if (recovered_at_) return true;
    if (now() - entered_ > kRecoveryMax &&
        simulated() - entered_simulated_ > kSimulatedRecoveryMax) {
      abandon("the cluster has not recovered from its faults, so the framework cannot be judged");
    }
    return false;
  }

  void await_subscription() {
    // If a fault has hit the first subscription, the trial continues, and the judge decides whether
    // the framework recovers.
    const bool was_hit = !faults().injected().empty() && presence_.last_refusal().empty();
    if (presence_.subscriptions() > 0 || was_hit) {
      measure();
      // The CPU use during startup does not predict the later use, and would delay the next trials.
      // So report a low estimate instead.
      setting_.board.ran_milli = std::min(setting_.board.ran_milli.load(), kGuessedRanMilli);
      setting_.board.waited_milli = 0;
      setting_.board.subscribed = true;
      enter(Phase::Launch);
    } else if (!is_starting()) {
      abandon("the command did not subscribe within " + print_duration(options_.start_timeout.ns) +
              advice());
    }
  }

  void await_launch() {
    const Duration duration = world().to_real(*setting_.trial.scenario.duration);
    const bool is_done = has_ended() || now() - entered_ >= std::max(options_.start_timeout,
                                                                     duration + options_.settle);
    // A fault that has already occurred may be the reason why the framework launches nothing.
    const bool was_hit = !faults().injected().empty();
    if (judge_.tasks_launched() > 0 || (was_hit && (is_done || !presence_.connected()))) {
      faults().begin();
      enter(Phase::Faults);
    } else if (is_done) {
      enter(Phase::Judge);
    }
  }

  void await_faults() {
    const Scenario& scenario = setting_.trial.scenario;
    const Duration duration = *scenario.duration;
    const Duration real = world().to_real(duration);
    const bool had_time = simulated() >= duration && active_ >= real;
    const bool waits = faults().waiting() > 0 || has_endless_fault(scenario);
    const bool pending = faults().pending() > 0 || world().faults_pending() > 0;
    // The last condition also ends this phase for a command that keeps restarting, for which
    // active_ does not grow.
    const bool overdue =
        simulated() >= duration * 2 && (active_ >= real * 2 + ExternalFaults::kSilenceNoticed ||
                                        now() - entered_ >= real * 2 + options_.start_timeout);
    if (!has_held(!pending && (had_time || !waits)) && !overdue && !has_ended()) return;
    faults().heal();
    enter(Phase::Heal);
  }

  void await_healing() {
    const bool is_ready = has_held(recovered_at_ && (has_ended() || presence_.connected()));
    if (!has_recovered() || is_starting()) return;
    if (!is_ready && now() - *recovered_at_ < time_to_resubscribe()) return;
    if (has_ended()) return enter(Phase::Judge);
    if (judge_.keep_streams_open()) return enter(Phase::Settle);
    if (!presence_.connected()) return end_streams();
    judge_.begin_review();
    enter(Phase::Alone);
  }

  void await_goals() {
    const bool is_done = has_held(judge_.meets_goals() || judge_.excuses_goals());
    if (has_settled() || is_done) enter(Phase::Review);
  }

  void await_review() {
    // The command has exited and left processes behind. Only the later phases can tell whether
    // these are the framework.
    if (seems_ended()) return end_streams();
    auto verdict = judge_.verdict();
    if (!verdict) return;
    if (std::ranges::all_of(verdict->findings, &Finding::warning)) return end_streams();
    conclude(*std::move(verdict));
  }

  void end_streams() {
    had_stream_ = presence_.connected();
    subscriptions_at_end_ = presence_.subscriptions();
    judge_.stream_ended();
    cluster_->end_streams();
    enter(Phase::Resubscribe);
  }

  void await_resubscription() {
    const bool is_back = presence_.subscriptions() > subscriptions_at_end_;
    if (!has_recovered() || is_starting()) return;
    if (is_back || has_ended()) return enter(Phase::Settle);
    if (now() - *recovered_at_ >= (had_stream_ ? time_to_resubscribe() : options_.settle))
      enter(Phase::Judge);
  }

  void await_settling() {
    if (has_settled() || has_held(has_ended())) enter(Phase::Judge);
  }

  bool has_settled() {
    // The framework has the scenario's whole duration to launch a task and meet its goals. At a low
    // speed, that is longer than `settle`.
    const bool had_time = now() - entered_ >= options_.settle &&
                          (simulated() >= *setting_.trial.scenario.duration ||
                           (judge_.meets_goals() && judge_.tasks_launched() > 0 &&
                            setting_.trial.scenario.external.wanted_tasks == 0));
    const bool progresses = makes_progress();
    return had_time && !progresses;
  }

  // Returns true if the trial should keep waiting for its goals. Real executors run in real time,
  // so we wait while their tasks keep finishing, up to kSettlesMax times `settle`.
  bool makes_progress() {
    const std::uint64_t finished = judge_.tasks_finished();
    if (std::exchange(finished_, finished) != finished) finished_at_ = now();
    return setting_.trial.scenario.external.real_executors && !judge_.meets_goals() &&
           now() - finished_at_ < options_.settle &&
           now() - entered_ < options_.settle * kSettlesMax;
  }

  void await_verdict() {
    if (command_.is_running() && seems_ended()) {
      command_.kill();
      note_exit(0);
    }
    if (auto verdict = judge_.verdict()) conclude(*std::move(verdict));
  }

  void conclude(Verdict verdict) {
    outcome_.findings = std::move(verdict.findings);
    outcome_.error = std::move(verdict.untested_reason);
    outcome_.idle = !verdict.idle_reason.empty();
    outcome_.abandoned = verdict.abandoned;
    outcome_.declined_offers = std::move(verdict.declined_offers);
    enter(Phase::Ended);
  }

  const TrialSetting& setting_;
  const FrameworkTrialOptions& options_;
  planning::Stopwatch real_;
  FairClock clock_;
  Time ticked_;
  UseMeter meter_;

  TrialCommand command_;
  std::optional<Time> start_at_ = Time{};
  Time started_;
  bool was_starting_ = true;  // The value of is_starting() at the last tick.
  // The number of subscriptions before the command was last started.
  std::uint64_t subscriptions_before_ = 0;
  // The number of active kill_framework faults. The command is not restarted until this is 0.
  std::uint32_t kills_ = 0;
  std::uint32_t late_restarts_ = 0;
  // The number of subscriptions when the command exited. Unset if it exited before it had
  // subscribed.
  std::optional<std::uint64_t> subscriptions_at_exit_;

  Phase phase_ = Phase::Start;
  Time entered_;
  Duration entered_simulated_;
  Time unsteady_at_;
  std::optional<Time> recovered_at_;
  // The time in the Faults phase during which the command was not starting, and so could trigger
  // faults.
  Duration active_;
  bool had_stream_ = false;
  std::uint64_t finished_ = 0;  // The number of finished tasks that makes_progress() last saw.
  Time finished_at_;
  std::uint64_t subscriptions_at_end_ = 0;
  TrialOutcome outcome_;

  std::vector<Goal> cluster_goals_;
  Judge judge_;
  Presence presence_{judge_};
  std::unique_ptr<ServedCluster> cluster_;
};

}  // namespace

void run_trial_phases(const TrialSetting& setting) {
  const auto goals = judged_goals(setting.trial.scenario.name, setting.trial.scenario);
  if (!goals) return setting.board.report({.error = goals.error().message});
  TrialPhases phases(setting, *goals);
  setting.board.report(phases.run());
  // Stop the command while the cluster still exists, so that its output does not end with errors
  // about broken connections.
  end_descendants(kCommandGrace);
}

}  // namespace meseta::harness
