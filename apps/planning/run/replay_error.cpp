#include "planning/run/replay_error.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "model/reader/full_detail.hpp"
#include "model/reader/reader.hpp"
#include "model/results/account_text.hpp"
#include "modules/loader/modules.hpp"
#include "planning/report/figure_words.hpp"
#include "planning/run/simulation.hpp"

namespace meseta::planning {

namespace {

ReplayError error_between(const Spread& recorded, const Spread& simulated,
                          Duration Spread::*figure) {
  return {.jobs = recorded.count,
          .recorded = recorded.*figure,
          .simulated = simulated.*figure,
          .error = Duration{std::abs((simulated.*figure - recorded.*figure).ns)}};
}

void add_wait_errors(const RecordedFigures& of, const std::string& scope, WaitErrors& errors) {
  for (const auto& [path, figure] :
       {std::pair("job_waiting.p50", &Spread::p50), std::pair("job_waiting.p90", &Spread::p90),
        std::pair("job_waiting.p99", &Spread::p99), std::pair("job_waiting.max", &Spread::max),
        std::pair("job_waiting.mean", &Spread::mean)}) {
    errors[path + scope] = error_between(of.waiting, of.simulated_waiting, figure);
  }
}

MeasuredReplay replay_of_outcome(const RunOutcome& outcome) {
  const Summary& summary = outcome.summary;
  MeasuredReplay measured{.mean = replay_error_of(summary)};
  add_wait_errors(summary.recorded, "", measured.waits);
  measured.waits["job_waiting.mean"] = measured.mean;
  for (const auto& [framework, figures] : outcome.recorded) {
    add_wait_errors(figures, " for " + summary.frameworks_detail[framework].name, measured.waits);
  }
  for (const GroupWaits& one : summary.accounts) {
    measured.waits[wait_of_account(one.name)] =
        error_between(one.recorded, one.simulated, &Spread::mean);
  }
  std::erase_if(measured.waits, [](const auto& one) { return one.second.jobs == 0; });
  return measured;
}

// Returns true if an override such as `traces.jobs=FILE` has replaced the job log of the scenario
// file. The replay error of one log says nothing about another log.
bool has_other_log(const Scenario& given, const Scenario& file) {
  const auto same_waits = [](const TraceSpec& one, const TraceSpec& other) {
    return std::ranges::equal(one.jobs, other.jobs, {}, &TraceJob::recorded_wait,
                              &TraceJob::recorded_wait);
  };
  return has_recorded_waits(given) && !std::ranges::equal(given.traces, file.traces, same_waits);
}

}  // namespace

// The error is at least the weighted mean of the absolute errors per account, so that errors in
// opposite directions do not cancel out.
ReplayError replay_error_of(const Summary& summary) {
  const RecordedFigures& all = summary.recorded;
  if (all.jobs == 0) return {};
  Int128 sum = 0;
  for (const GroupWaits& one : summary.accounts) {
    sum += Int128{one.recorded.count} * std::abs((one.simulated.mean - one.recorded.mean).ns);
  }
  return {
      .jobs = all.jobs,
      .recorded = all.waiting.mean,
      .simulated = all.simulated_waiting.mean,
      .error = Duration{std::max(static_cast<std::int64_t>(sum / all.jobs),
                                 std::abs((all.simulated_waiting.mean - all.waiting.mean).ns))}};
}

MeasuredReplay measure_replay(const std::string& path, const Scenario& given) {
  auto file = read_scenario(path, {});
  const bool replaced = !file || has_other_log(given, *file);
  Scenario scenario = replaced ? Scenario(given) : *std::move(file);
  if (!has_recorded_waits(scenario) || !process_modules().check_policy(scenario.policy.allocator))
    return {};
  for (TraceSpec& trace : scenario.traces) {
    trace.use = TraceSpec::Use::Recorded;
    trace.scale_milli.reset();
  }
  // Use the same `detail` as `given` if possible, because the error is shown next to the results of
  // those runs.
  if (!needs_full_detail(scenario)) scenario.detail = given.detail;
  Progress silent(false, 0);
  Simulation simulation(scenario, {.lists_all_waits = false}, silent);
  simulation.run();
  return replay_of_outcome(simulation.outcome());
}

std::string wait_of_account(const std::string& account) {
  return "job_waiting.mean for account " + account;
}

const ReplayError* error_of_wait(const WaitErrors& errors, std::string figure) {
  if (figure.starts_with("waiting.")) figure.insert(0, "job_");
  while (!errors.contains(figure)) {
    const std::size_t last_word = figure.rfind(' ');
    if (last_word == std::string::npos) return nullptr;
    figure.erase(last_word);
  }
  return &errors.at(figure);
}

std::string caveat_on_effect(const std::string& figure, const ReplayError& replay,
                             Duration effect) {
  if (!hides_effect(replay, effect)) return "";
  if (figure == "job_waiting.mean") return hidden_effect_sentence(replay, effect);
  return "No recommendation: the replay differs from the recorded " + figure_phrase(figure) +
         " by " + to_text(replay.error) + ", while the effect on that figure is only " +
         to_text(Duration{std::abs(effect.ns)}) + ".";
}

}  // namespace meseta::planning
