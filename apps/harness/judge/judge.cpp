#include "harness/judge/judge.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "harness/judge/finding_text.hpp"
#include "harness/judge/recorder.hpp"
#include "harness/judge/rule_check.hpp"
#include "harness/judge/story.hpp"
#include "planning/run/run_plan.hpp"
#include "planning/trials/trial.hpp"
#include "text/readable.hpp"

namespace meseta::harness {

namespace {

// Returns an empty result for each external goal, followed by the results of the cluster's goals.
std::vector<GoalResult> first_results(const Judge::Options& options) {
  std::vector<GoalResult> results(
      static_cast<std::size_t>(std::ranges::count_if(options.goals, is_external)));
  if (results.size() == options.goals.size()) return results;
  CHECK(options.cluster_goals != nullptr);
  for (GoalResult& result : options.cluster_goals()) results.push_back(std::move(result));
  return results;
}

std::string declined_offers(const Observations& observations) {
  if (observations.offered == 0) return "it got no offer";
  if (observations.declined == 0)
    return "it got " + counted(observations.offered, "offer") + ", and declined none";
  return "it declined " + counted(observations.declined, "offer") +
         (observations.declined == 1 ? ", which had " : ", the largest of which had ") +
         printable_text(to_string(observations.largest_declined));
}

std::string why_idle(const Observations& observations) {
  if (observations.figures.frameworks == 0)
    return "the command never subscribed, so nothing was tested";
  std::string end;
  if (observations.ended()) {
    end = observations.exit_signal != 0
              ? "; it was ended by signal " + std::to_string(observations.exit_signal)
              : "; it ended with status " + std::to_string(observations.exit_status);
  }
  if (observations.figures.launched == 0) {
    // A framework that resolves the hostname in an offer fails before it can answer the offer.
    if (observations.offered > 0 && observations.declined == 0 && !observations.real_addresses)
      end += "; if it needs hostnames that resolve, set external.real_addresses";
    return "the framework did not launch any tasks, so nothing was tested; " +
           declined_offers(observations) +
           (end.empty() ? "; give it work and agents that fit its tasks, or raise --start-timeout"
                        : end);
  }
  if (observations.figures.running_max > 0) return "";
  if (!observations.invalid) {
    if (!observations.real_executors || observations.faulted || observations.figures.finished > 0)
      return "";
    return "no task has run, so nothing was tested" + end +
           "; check in the output whether its executor starts and subscribes";
  }
  return "no task has run, so nothing was tested" + end +
         "; the master says: " + *observations.invalid;
}

// Returns true if the framework launched nothing, and either gave up or was removed by the master.
// A fault can end a framework before its first launch, or keep that launch from leaving its driver.
bool was_stopped_early(const Observations& observations) {
  const auto is_expired = [](const auto& entry) { return entry.second.expired(); };
  return observations.figures.launched == 0 &&
         (observations.quit_early || std::ranges::any_of(observations.frameworks, is_expired));
}

// Prepares a round in which the streams stay open. Each connected framework is then judged by what
// it has done since its current subscription.
void keep_streams(Observations& observations) {
  for (auto& [id, framework] : observations.frameworks) {
    if (framework.connection == 0) continue;
    framework.stream_kept = true;
    framework.resubscribed = framework.subscribed;
  }
}

}  // namespace

Result<std::vector<Goal>> judged_goals(const std::string& path, const Scenario& scenario) {
  auto goals = planning::served_goals_of(path, scenario);
  TRY(goals);
  for (const Goal& goal : *goals) {
    if (planning::depends_on_computer(goal.path)) {
      return refuse(path + ": the goal '" + goal.expr +
                    "' depends on the machine, not on the framework; remove it");
    }
  }
  return goals;
}

Judge::Judge(Options options)
    : options_(std::move(options)), observations_(std::make_unique<Observations>()) {
  observations_->settle = options_.settle;
  observations_->records_max = options_.tasks_max;
  observations_->shares_cluster = options_.shares_cluster;
  observations_->has_faults = options_.has_faults;
  observations_->real_addresses = options_.real_addresses;
  observations_->real_executors = options_.real_executors;
  observations_->elapsed = options_.elapsed;
  headcount_.set_wanted({}, options_.wanted_tasks);
}

Judge::~Judge() = default;

// Returns the current time. Each call returns a later time than the previous call, so that
// timestamps also give the order of events.
Time Judge::now() { return now_ = std::max(options_.clock(), now_ + nanoseconds(1)); }

void Judge::command_started() {
  observations_->started = now();
  const bool first = observations_->began == Time{};
  if (first) observations_->began = now_;
  Recorder(*observations_, now_)
      .note_timeline(first ? "the command starts" : "the command starts again");
}

void Judge::command_killed() {
  Recorder(*observations_, now()).note_injection();
  Recorder(*observations_, now_).note_timeline("the command gets SIGKILL");
}

void Judge::command_exited(Exit exit) {
  if (observations_->in_review()) {
    start_round();
    observations_->healed = {};
  }
  observations_->exited = now();
  observations_->exit_status = exit.status;
  observations_->exit_signal = exit.signal;
  Recorder(*observations_, now_).note_timeline("the command ends");
}

void Judge::start_round() {
  observations_->deadline = {};
  observations_->goals.clear();
  for (auto& [id, framework] : observations_->frameworks) {
    framework.stream_kept = false;
    framework.resubscribed = {};
  }
}

void Judge::begin_review() {
  start_round();
  observations_->healed = now();
  keep_streams(*observations_);
  if (options_.has_faults) Recorder(*observations_, now_).note_timeline("all faults have healed");
}

void Judge::stream_ended() {
  observations_->was_in_order =
      !observations_->goals.empty() && std::ranges::all_of(observations_->goals, &GoalResult::met);
  start_round();
  observations_->stream_ended = now();
  observations_->had_setback = true;
  Recorder(*observations_, now_)
      .note_timeline(options_.has_faults ? "all faults have healed, and the stream is ended"
                                         : "the stream is ended");
}

bool Judge::keep_streams_open() {
  const auto would_end = [](const auto& entry) {
    return entry.second.connection != 0 && entry.second.ends_with_stream();
  };
  if (std::ranges::none_of(observations_->frameworks, would_end)) return false;
  start_round();
  observations_->stream_ended = now();
  keep_streams(*observations_);
  return true;
}

std::optional<Verdict> Judge::verdict() {
  Observations& observations = *observations_;
  if (!observations.overflow.empty()) {
    return Verdict{.untested_reason = "the command had more than " + observations.overflow +
                                      ", which is too many to judge"};
  }
  // There was no fault and no launch, so there is nothing to judge. The scenario's clock may not
  // even have started.
  if (!observations.faulted && observations.figures.launched == 0) {
    const std::string idle = why_idle(observations);
    return Verdict{.untested_reason = idle,
                   .idle_reason = idle,
                   .declined_offers = declined_offers(observations)};
  }
  if (observations.deadline == Time{}) {
    observations.deadline = now();
    if (!excuses_goals()) observations.goals = first_results(options_);
  }
  check_goals();
  auto findings = check_rules(observations, now());
  if (!findings) return std::nullopt;
  const auto stall = std::ranges::find(*findings, finding_text::kRevivesOnce, &Finding::rule);
  if (stall != findings->end()) observations.stall = *stall;
  Verdict verdict{.findings = *std::move(findings),
                  .idle_reason = why_idle(observations),
                  .declined_offers = declined_offers(observations),
                  .abandoned = observations.failed() || observations.quit_early};
  if (verdict.idle_reason.empty()) return verdict;
  // No task has run although there was no fault. The scenario probably does not suit the framework,
  // so the findings are dropped.
  if (!observations.faulted) verdict.findings.clear();
  if (std::ranges::all_of(verdict.findings, &Finding::warning) &&
      !(observations.faulted && was_stopped_early(observations)))
    verdict.untested_reason = verdict.idle_reason;
  return verdict;
}

std::uint64_t Judge::tasks_launched() const { return observations_->figures.launched; }

std::uint64_t Judge::tasks_finished() const { return observations_->figures.finished; }

Outage Judge::outage() const {
  if (!outage_ && options_.wanted_tasks > 0 && options_.simulated() >= options_.duration)
    outage_ = headcount_.figures_until(Time{} + options_.duration).outage;
  return outage_.value_or(Outage{});
}

GoalResult Judge::result_of(const Goal& goal) const {
  ExternalFigures figures = observations_->figures;
  figures.outage = outage();
  if (goal.partial() && figures.outage.instances > 0) {
    const Duration to = std::min(goal.to.value_or(options_.duration), options_.duration);
    const Outage before = headcount_.figures_until(Time{} + goal.from).outage;
    figures.outage = headcount_.figures_until(Time{} + to).outage;
    figures.outage.missing_ns -= before.missing_ns;
    figures.outage.wanted_ns -= before.wanted_ns;
  }
  return evaluate(goal, figures);
}

// Evaluates the external goals that are not met yet. A figure can go up and down, so a goal counts
// as met if it holds at any moment after the deadline.
void Judge::check_goals() {
  if (observations_->goals.empty()) return;
  auto result = observations_->goals.begin();
  for (const Goal& goal : options_.goals) {
    if (!is_external(goal)) continue;
    if (!result->met) *result = result_of(goal);
    ++result;
  }
}

bool Judge::meets_goals() const {
  return std::ranges::all_of(options_.goals, [this](const Goal& goal) {
    return is_external(goal) && result_of(goal).met;
  });
}

bool Judge::excuses_goals() const {
  return observations_->in_review() &&
         std::ranges::any_of(observations_->frameworks, [](const auto& entry) {
           return entry.second.connection != 0 && entry.second.lost_message;
         });
}

void Judge::on_call(const Connection& from, const Body& call, Fate fate) {
  if (fate == Fate::Refused) return Recorder(*observations_, now()).note_refused_call(from, call);
  Recorder(*observations_, now()).note_call(from, call, fate == Fate::Lost);
}

void Judge::on_refusal(unsigned status, std::string_view why) {
  Recorder(*observations_, now()).note_refusal(status, why);
}

void Judge::on_event(const Connection& to, const Body& event, Fate fate) {
  Recorder(*observations_, now()).note_event(to, event, fate == Fate::Lost);
}

void Judge::on_disconnect(const Connection& connection) {
  Recorder(*observations_, now()).note_end(connection);
}

void Judge::on_task_state(const Task& task, TaskState state) {
  const std::uint64_t ran = observations_->figures.running;
  Recorder(*observations_, now()).note_real_state(task, state);
  const std::uint64_t runs = observations_->figures.running;
  if (options_.wanted_tasks > 0 && !outage_) {
    if (runs > ran) headcount_.up(Time{} + options_.simulated());
    if (runs < ran) headcount_.down(Time{} + options_.simulated());
  }
  check_goals();
}

void Judge::on_fault(std::string_view what, std::string_view hostname) {
  Recorder(*observations_, now()).note_fault(what, hostname);
}

}  // namespace meseta::harness
