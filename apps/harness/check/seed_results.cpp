#include "harness/check/seed_results.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "model/scenario/external_kinds.hpp"
#include "planning/check/junit.hpp"
#include "text/numbers.hpp"
#include "text/readable.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kReportedSeedsMax = 1'000;

class SeedRunner {
 public:
  explicit SeedRunner(const ExternalPlan& plan)
      : plan_(plan),
        options_(plan.check.campaign),
        next_seed_(options_.first_seed),
        baseline_(plan.has_faults() && !plan.only_repeats ? Baseline::Due : Baseline::Unneeded) {}

  SeedResults run(planning::Progress& progress, const planning::Warn& warn) {
    const auto tick = [&] {
      if (progress.due()) progress.show_text(progress_line());
    };
    const auto show_warning = [&](const std::string& what) {
      progress.clear();
      warn("warning: " + what);
    };
    const auto ran =
        run_trials(plan_.trial_options, {.next = [this] { return next(); },
                                         .done = std::bind_front(&SeedRunner::on_done, this),
                                         .tick = tick,
                                         .warn = show_warning});
    if (awaits_baseline()) results_ = {};
    if (!plan_.has_faults()) results_.without_faults = result_of_all();
    results_.interrupted = !ran;
    if (!ran) results_.incomplete = ran.error().message;
    results_.totals.scenario = plan_.scenario().name;
    for (const std::string& kind : plan_.kinds()) {
      ++results_.totals.kinds_total;
      if (!results_.fault_counts.contains(kind)) results_.totals.kinds_missing.push_back(kind);
    }
    if (results_.totals.seeds > 0 && results_.failed.empty() && results_.fault_counts.empty())
      results_.no_fault_reason = no_fault_reason();
    return std::move(results_);
  }

 private:
  using WithoutFaults = SeedResults::WithoutFaults;
  // The state of the extra run without faults.
  enum class Baseline : std::uint8_t { Unneeded, Due, Running, Ended };

  [[nodiscard]] bool awaits_baseline() const {
    return baseline_ == Baseline::Due || baseline_ == Baseline::Running;
  }

  [[nodiscard]] WithoutFaults result_of_all() const {
    if (!results_.failed.empty()) return WithoutFaults::Failed;
    if (!results_.unjudged.empty()) return WithoutFaults::Unjudged;
    return results_.totals.seeds > 0 ? WithoutFaults::Passed : WithoutFaults::None;
  }

  // Returns the message that explains why no fault occurred, or an empty string if no random faults
  // were requested.
  [[nodiscard]] std::string no_fault_reason() const {
    if (plan_.allowed.external.empty() && plan_.allowed.cluster.empty()) return "";
    return "no fault struck in " + counted(results_.totals.seeds, "seed") +
           ": faults are triggered by calls and updates, and too few of those occurred within the "
           "scenario's duration. Run more --seeds, give the framework more work, or raise "
           "`duration` or lower --speed. For a check without faults, use --faults none";
  }

  FrameworkTrial baseline_trial() {
    baseline_ = Baseline::Running;
    ++started_;
    FrameworkTrial trial{
        .seed = options_.first_seed, .scenario = plan_.scenario(), .is_baseline = true};
    trial.scenario.seed = trial.seed;
    // The scenario's goals may assume that its own faults occur, so the goals are dropped together
    // with the faults.
    if (has_faults(trial.scenario)) trial.scenario.goals.clear();
    trial.scenario.faults.clear();
    trial.scenario.external.faults.clear();
    return trial;
  }

  std::optional<FrameworkTrial> next() {
    if (baseline_ == Baseline::Due) return baseline_trial();
    if (has_enough_) return std::nullopt;
    const bool late = options_.lasts && since_.elapsed() >= *options_.lasts;
    if (next_seed_ > options_.last_seed || (late && next_seed_ > options_.first_seed))
      return std::nullopt;
    if (results_.failed.size() + results_.unjudged.size() >= kReportedSeedsMax) {
      results_.incomplete = "no more seeds were started, because " +
                            with_separators(kReportedSeedsMax) + " had failed or had no verdict";
      return std::nullopt;
    }
    FrameworkTrial trial{.seed = next_seed_++, .scenario = plan_.scenario()};
    trial.scenario.seed = trial.seed;
    const auto drawn = draw_external_faults(trial.scenario, plan_.allowed, trial.seed);
    std::vector<ExternalFault>& faults = trial.scenario.external.faults;
    faults.insert(faults.end(), drawn.begin(), drawn.end());
    running_[started_++] = {trial.seed, faults};
    return trial;
  }

  bool on_done(std::uint64_t number, TrialOutcome outcome) {
    const auto running = running_.extract(number);
    if (!running) return end_baseline(std::move(outcome));
    if (has_enough_) return true;
    // The framework launched nothing. Start the run without faults after all, because only that run
    // shows whether the faults are the cause.
    if (baseline_ == Baseline::Unneeded && plan_.has_faults() && outcome.idle &&
        outcome.error.empty())
      baseline_ = Baseline::Due;
    TrialFaults struck = injected_in(running.mapped().faults, outcome);
    has_enough_ = !note(running.mapped().seed, std::move(struck), std::move(outcome));
    return !has_enough_ || awaits_baseline();
  }

  bool end_baseline(TrialOutcome outcome) {
    baseline_ = Baseline::Ended;
    if (outcome.error.empty() && std::ranges::all_of(outcome.findings, &Finding::warning)) {
      results_.without_faults = WithoutFaults::Passed;
      return !has_enough_;
    }
    results_ = {.faults_withheld = true};
    note(options_.first_seed, {}, std::move(outcome));
    results_.without_faults = result_of_all();
    for (auto& [seed, failed] : results_.failed)
      failed.rerun_command = plan_.faultless_command(seed);
    return false;
  }

  // Adds the outcome of one seed to the results. Returns false if no more seeds should run.
  bool note(std::uint64_t seed, TrialFaults struck, TrialOutcome outcome) {
    if (!outcome.error.empty()) return note_unjudged(seed, std::move(outcome));
    ++results_.totals.seeds;
    results_.totals.events += outcome.events;
    results_.totals.simulated = results_.totals.simulated + outcome.simulated;
    results_.tasks += outcome.tasks;
    if (outcome.tasks == 0) ++results_.seeds_without_tasks;
    note_outage(outcome);
    for (const ExternalFault& fault : struck.all())
      ++results_.fault_counts[std::string(kind_name(fault))];
    for (const Finding& finding : outcome.findings) {
      if (finding.warning) note_warning(seed, finding);
    }
    std::erase_if(outcome.findings, [](const Finding& one) { return one.warning; });
    if (outcome.findings.empty()) {
      if (results_.passed.size() < planning::kJUnitPassesMax)
        results_.passed[seed] = outcome.elapsed;
      if (outcome.abandoned && results_.abandoned++ < kReportedSeedsMax)
        results_.abandoned_seeds.insert(seed);
      return true;
    }
    results_.failed[seed] = {.findings = std::move(outcome.findings),
                             .faults = std::move(struck),
                             .output = std::move(outcome.output),
                             .elapsed = outcome.elapsed,
                             .rerun_command = plan_.rerun_command(seed),
                             .abandoned = outcome.abandoned,
                             .declined_offers = std::move(outcome.declined_offers)};
    return !options_.fail_fast;
  }

  [[nodiscard]] TrialFaults injected_in(const std::vector<ExternalFault>& all,
                                        const TrialOutcome& outcome) const {
    TrialFaults faults{.timed = plan_.scenario().faults};
    // A trial waits at most twice the scenario's duration for its faults, so later faults did not
    // occur.
    const Duration duration = *plan_.scenario().duration;
    const Duration last = std::min(outcome.simulated, duration + duration);
    std::erase_if(faults.timed, [&](const FaultSpec& fault) { return fault.at > last; });
    // Keep the scenario's order, because it decides which of two simultaneous faults comes first.
    for (const std::uint32_t index : std::set(outcome.injected.begin(), outcome.injected.end())) {
      faults.external.push_back(all.at(index));
    }
    return faults;
  }

  bool note_unjudged(std::uint64_t seed, TrialOutcome outcome) {
    // Seeds differ only in their faults. If this seed got no verdict before any fault or launch,
    // and no seed has a verdict yet, the other seeds would end in the same way.
    const bool hopeless =
        outcome.injected.empty() && outcome.tasks == 0 && results_.totals.seeds == 0;
    results_.unjudged[seed] = std::move(outcome);
    return !hopeless && !options_.fail_fast;
  }

  void note_outage(const TrialOutcome& outcome) {
    if (outcome.availability_millionths < 0) return;
    Measure& lowest = results_.lowest_availability;
    if (!lowest.present || outcome.availability_millionths < lowest.value)
      lowest = Measure::fraction({outcome.availability_millionths});
    results_.longest_outage = std::max(results_.longest_outage, outcome.longest_outage);
  }

  void note_warning(std::uint64_t seed, const Finding& finding) {
    SeedResults::Warning& warning = results_.warnings[finding.rule];
    if (warning.seeds.contains(seed)) return;
    if (warning.count++ == 0 || seed < warning.example_seed) {
      warning.example = finding;
      warning.example_seed = seed;
    }
    if (warning.seeds.size() < kReportedSeedsMax) warning.seeds.insert(seed);
  }

  [[nodiscard]] std::string progress_line() const {
    return to_text(seconds(since_.elapsed() / seconds(1))) + ": " +
           counted(results_.totals.seeds + results_.unjudged.size(), "seed") + " done, " +
           with_separators(results_.failed.size()) + " failed, " +
           with_separators(running_.size()) + " running" +
           (options_.lasts
                ? ""
                : ", " + with_separators(options_.last_seed + 1 - next_seed_) + " waiting") +
           (awaits_baseline() ? "; also a run without faults" : "");
  }

  struct Running {
    std::uint64_t seed = 0;
    std::vector<ExternalFault> faults;
  };

  const ExternalPlan& plan_;
  const planning::Campaign::Options& options_;
  std::uint64_t next_seed_;
  Baseline baseline_;
  bool has_enough_ = false;  // True if the results of further seeds are not needed.
  planning::Stopwatch since_;
  std::uint64_t started_ = 0;
  std::map<std::uint64_t, Running> running_;  // The seeds that are running, by trial number.
  SeedResults results_;
};

}  // namespace

std::vector<ExternalFault> TrialFaults::all() const {
  std::vector<ExternalFault> faults;
  faults.reserve(size());
  for (const FaultSpec& fault : timed)
    faults.push_back({.trigger = {.delay = fault.at}, .heal = fault.heal, .cluster = fault});
  faults.insert(faults.end(), external.begin(), external.end());
  return faults;
}

std::vector<std::pair<std::string, std::vector<std::uint64_t>>> SeedResults::by_rule() const {
  std::map<std::string, std::set<std::tuple<bool, bool, std::size_t, std::uint64_t>>> ranked;
  for (const auto& [seed, failure] : failed) {
    for (const Finding& finding : failure.findings) {
      ranked[finding.rule].emplace(finding.rule != failure.rule(), failure.shrunk_path.empty(),
                                   failure.faults.size(), seed);
    }
  }
  std::vector<std::pair<std::string, std::vector<std::uint64_t>>> rules;
  for (const auto& [rule, ranks] : ranked) {
    rules.emplace_back().first = rule;
    for (const auto& rank : ranks) rules.back().second.push_back(std::get<3>(rank));
  }
  std::stable_sort(rules.begin(), rules.end(),
                   [](const auto& a, const auto& b) { return a.second.size() > b.second.size(); });
  return rules;
}

SeedResults run_seeds(const ExternalPlan& plan, planning::Progress& progress,
                      const planning::Warn& warn) {
  return SeedRunner(plan).run(progress, warn);
}

const Finding* find_mistake(const std::vector<Finding>& findings, const std::string& rule) {
  const auto found = std::find_if(findings.begin(), findings.end(), [&](const auto& finding) {
    return finding.rule == rule && !finding.warning;
  });
  return found == findings.end() ? nullptr : &*found;
}

}  // namespace meseta::harness
