#include "planning/questions/goal_runs.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "engine/base/try.hpp"
#include "planning/questions/question.hpp"
#include "planning/trials/run_count.hpp"
#include "planning/trials/same_jobs.hpp"
#include "planning/trials/trial.hpp"

namespace meseta::planning {

namespace {

double steps_per_unit(const Measure& measure) {
  return measure.is_span() ? 1e9 : std::pow(10.0, measure.decimals());
}

Interval chance_of_good_seed(const GoalRuns& runs) {
  return runs.gives_confidence() ? chance_of_success(runs.good(), runs.all.size()) : Interval{0, 1};
}

}  // namespace

GoalRun GoalRun::of(const RunPlan& plan, std::uint64_t seed) {
  const Summary summary = run_trial(plan, seed).summary;
  GoalRun run{.seed = seed,
              .job_wait = summary.jobs.waiting.mean,
              .same_jobs = replays_same_jobs(plan.scenario)};
  for (const GoalResult& goal : summary.goals)
    run.goals.push_back({goal.met, goal.value, goal.why_unmeasured});
  if (!summary.warnings.empty()) run.warning = summary.warnings.front();
  if (!summary.violations.empty()) run.violation = summary.violations.front();
  return run;
}

bool GoalRun::good() const { return violation.empty() && std::ranges::all_of(goals, &Value::met); }

Result<void> GoalRuns::add(const RunPlan& plan, const std::vector<std::uint64_t>& seeds,
                           std::uint64_t misses_max, unsigned jobs, RunCount* shown) {
  return add([&](std::uint64_t seed) { return GoalRun::of(plan, seed); }, seeds, misses_max, jobs,
             shown);
}

Result<void> GoalRuns::add(const std::function<GoalRun(std::uint64_t seed)>& run_of,
                           const std::vector<std::uint64_t>& seeds, std::uint64_t misses_max,
                           unsigned jobs, RunCount* shown) {
  const PieceOfWork work = [&](std::size_t piece) { return packed(run_of(seeds[piece])); };
  Pieces pieces;
  RunCount::Step step(shown, seeds.size());
  std::map<std::size_t, Result<std::string>> done;
  std::uint64_t misses = 0;
  for (std::size_t started = 0, taken = 0; taken < seeds.size() && misses <= misses_max;) {
    step.show(done.size());
    if (const auto next = done.find(taken); next != done.end()) {
      if (!next->second) return std::unexpected(next->second.error());
      all.push_back(unpacked_as<GoalRun>(*next->second));
      if (!all.back().good()) ++misses;
      ++taken;
    } else if (started < seeds.size() && pieces.running() < jobs) {
      TRY(pieces.start(started++, work));
    } else if (auto one = pieces.wait(seconds(1))) {
      done.emplace(one->piece, std::move(one->result));
    }
  }
  return {};
}

void GoalRuns::put_misses_first(std::vector<std::uint64_t>& seeds) const {
  std::set<std::uint64_t> missed;
  for (const GoalRun& run : all) {
    if (!run.good()) missed.insert(run.seed);
  }
  std::stable_partition(seeds.begin(), seeds.end(),
                        [&](std::uint64_t seed) { return missed.contains(seed); });
}

std::uint64_t GoalRuns::good() const {
  return static_cast<std::uint64_t>(std::ranges::count_if(all, &GoalRun::good));
}

std::uint64_t GoalRuns::met(std::size_t goal) const {
  return static_cast<std::uint64_t>(
      std::ranges::count_if(all, [goal](const GoalRun& run) { return run.goals[goal].met; }));
}

std::optional<Estimate> GoalRuns::value(std::size_t goal) const {
  std::vector<double> values;
  for (const GoalRun& run : all) {
    const Measure& one = run.goals[goal].measure;
    if (one.present) values.push_back(static_cast<double>(one.value) / steps_per_unit(one));
  }
  if (values.empty()) return std::nullopt;
  Estimate estimate = Estimate::of(values);
  if (!gives_confidence()) estimate.interval.reset();
  return estimate;
}

std::string GoalRuns::value_text(std::size_t goal) const {
  const auto found = value(goal);
  if (!found) return "-";
  const Measure& unit = all.front().goals[goal].measure;
  if (unit.unit == Measure::Unit::Count) return found->text();
  const auto text = [&](double number) {
    return to_text(Measure{unit.unit, std::llround(number * steps_per_unit(unit))});
  };
  if (!found->varies() || !found->interval) return text(found->mean);
  return text(found->mean) + " ± " + text(found->interval->high - found->mean);
}

std::string GoalRuns::mean_text(std::size_t goal) const {
  const auto found = value(goal);
  if (!found) return "-";
  const Measure& unit = all.front().goals[goal].measure;
  if (unit.unit == Measure::Unit::Count) return Estimate{.mean = found->mean}.text();
  return to_text(Measure{unit.unit, std::llround(found->mean * steps_per_unit(unit))});
}

std::string GoalRuns::of_all(std::uint64_t some) const {
  return with_separators(some) + " of " + with_separators(all.size());
}

bool GoalRuns::gives_confidence() const {
  if (all.empty() || !all.front().same_jobs) return true;
  const auto differ = [](const Measure& one, const Measure& other) {
    return differ_clearly(static_cast<double>(one.value) / steps_per_unit(one),
                          static_cast<double>(other.value) / steps_per_unit(other), one.is_span());
  };
  const GoalRun& first = all.front();
  for (const GoalRun& run : all) {
    if (differ(Measure::seconds(run.job_wait), Measure::seconds(first.job_wait))) return true;
    for (std::size_t i = 0; i < run.goals.size(); ++i) {
      if (differ(run.goals[i].measure, first.goals[i].measure)) return true;
    }
  }
  return false;
}

PageChart::Point GoalRuns::share() const {
  const double share = static_cast<double>(good()) / static_cast<double>(all.size());
  if (!gives_confidence()) return {.value = share};
  const Interval chance = chance_of_good_seed(*this);
  return {share, chance.low, chance.high};
}

std::string GoalRuns::share_interval() const {
  const Interval chance = chance_of_good_seed(*this);
  return percent_text(chance.low) + " to " + percent_text(chance.high);
}

std::string GoalRuns::confidence_text() const {
  if (!gives_confidence()) return std::string(kNoConfidenceText);
  return "The chance that a seed meets the goals is " + share_interval() +
         ", with 95 % confidence.";
}

std::string GoalRuns::miss_reason(std::size_t goal) const {
  for (const GoalRun& run : all) {
    if (!run.goals[goal].reason.empty()) return run.goals[goal].reason;
  }
  return "";
}

std::string GoalRuns::violation_note() const {
  for (const GoalRun& run : all) {
    if (run.violation.empty()) continue;
    return "Seed " + std::to_string(run.seed) +
           " violated an invariant and counts as missing the goals: " + run.violation;
  }
  return "";
}

void GoalRuns::write(JsonWriter& json, const std::vector<Goal>& goals) const {
  json.key("runs").number(all.size());
  json.key("good").number(good());
  const Interval chance = chance_of_good_seed(*this);
  json.key("chance").open_object(JsonWriter::Shape::Flat);
  write_decimal(json.key("low"), chance.low);
  write_decimal(json.key("high"), chance.high);
  json.close();
  json.key("missed_seeds").open_array(JsonWriter::Shape::Flat);
  for (const GoalRun& run : all) {
    if (!run.good()) json.number(run.seed);
  }
  json.close();
  json.key("goals").open_array();
  for (std::size_t i = 0; i < goals.size(); ++i) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("goal").text(goals[i].expr);
    json.key("met").number(met(i));
    if (const std::string why = miss_reason(i); !why.empty()) json.key("why").text(why);
    json.key("value");
    const auto found = value(i);
    found ? found->write(json) : json.null();
    json.close();
  }
  json.close();
}

}  // namespace meseta::planning
