#include "planning/search/mix_trials.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>
#include <tuple>

#include "engine/base/try.hpp"
#include "planning/questions/agent_loss.hpp"
#include "planning/trials/run_count.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// The number of failure cases that MixTrials::screen() runs.
constexpr std::size_t kScreenedCases = 3;

// Returns true if the fault is the loss of a whole domain or a whole class of agents.
bool loses_a_group(const Scenario& scenario, const FaultSpec& fault) {
  return fault.kind == FaultSpec::Kind::Lose &&
         (!fault.domain.empty() ||
          std::ranges::count(scenario.cluster, fault.agents, &AgentClass::name) > 0);
}

// Returns a score that is higher for worse runs. For each run, it adds the ratio of the measured
// value to the limit for goals with an upper limit, and subtracts that ratio for goals with a lower
// limit. The score is the mean over the runs.
double badness_score(const GoalRuns& runs, const std::vector<Goal>& goals) {
  double sum = 0;
  for (const GoalRun& run : runs.all) {
    for (std::size_t i = 0; i < goals.size(); ++i) {
      const Measure& measure = run.goals[i].measure;
      const double unit =
          measure.is_span() ? 1 : std::pow(10.0, 1.0 * measure.decimals() - goals[i].decimals);
      const double used = static_cast<double>(measure.value) /
                          std::max(1.0, static_cast<double>(goals[i].bound) * unit);
      if (goals[i].op <= Goal::Op::LessEqual) sum += used;
      if (goals[i].op >= Goal::Op::GreaterEqual) sum -= used;
    }
  }
  return sum / static_cast<double>(runs.all.size());
}

}  // namespace

MixTrials::MixTrials(const Question& question, const Offers& offers, Seeds seeds,
                     std::uint64_t seeds_needed)
    : question_(question),
      offers_(offers),
      spread_(offers),
      misses_max_(seeds.count() - seeds_needed),
      seeds_(seeds.count()) {
  std::iota(seeds_.begin(), seeds_.end(), seeds.first);
}

bool MixTrials::has_missed(const Mix& placed) const {
  const auto found = tried_.find(placed);
  return found != tried_.end() && found->second.missed;
}

bool MixTrials::replaces_faults() const {
  const Scenario& scenario = question_.plan.scenario;
  return std::ranges::any_of(
      scenario.faults, [&](const FaultSpec& fault) { return loses_a_group(scenario, fault); });
}

const MixTrials::Case& MixTrials::worst_case(const Mix& placed) const {
  const Tried& tried = tried_.at(placed);
  if (tried.missed) return tried.cases[*tried.missed];
  return *std::ranges::max_element(tried.cases, {}, [&](const Case& one) {
    const GoalRuns& runs = one.runs;
    if (runs.all.empty()) return std::tuple(false, std::uint64_t{0}, false, 0.0);
    return std::tuple(true, std::uint64_t{runs.all.size() - runs.good()}, !one.domain.empty(),
                      badness_score(runs, question_.plan.goals));
  });
}

RunPlan MixTrials::plan_of(const Mix& placed, const Case& one, std::uint64_t seed) const {
  RunPlan plan = question_.plan;
  plan.again = question_.command + "  # in a run with";
  offers_.apply(placed, plan.scenario);
  if (one.domain.empty()) return plan;
  std::erase_if(plan.scenario.faults,
                [&](const FaultSpec& fault) { return loses_a_group(plan.scenario, fault); });
  return AgentLoss{.agents = one.agents}.added_to(std::move(plan), seed);
}

std::vector<MixTrials::Case> MixTrials::cases_of(const Mix& placed) const {
  const std::vector<double> agent_sizes = spread_.agent_sizes(placed);
  std::vector<Case> cases;
  std::map<std::string, std::size_t> index_of;
  std::map<std::string, double> sizes;
  std::uint32_t agent = 0;
  for (std::size_t i = 0; i < offers_.domains.of_class.size(); ++i) {
    AgentClass agents = offers_.columns[i];
    agents.count = placed[i];
    const std::string& shared = offers_.domains.of_class[i];
    for (std::uint32_t n = 0; n < placed[i]; ++n) {
      const std::string name = shared.empty() ? agent_name(agents, n) : shared;
      const auto [found, is_new] = index_of.try_emplace(name, cases.size());
      if (is_new) cases.push_back({name, {}});
      cases[found->second].agents.push_back(agent++);
      sizes[name] += agent_sizes[i];
    }
  }
  std::ranges::stable_sort(cases, std::greater<>(),
                           [&](const Case& one) { return sizes[one.domain]; });
  cases.emplace_back();
  return cases;
}

Result<void> MixTrials::add_runs(const Mix& placed, Case& one, std::size_t count) {
  std::set<std::uint64_t> done;
  for (const GoalRun& run : one.runs.all) done.insert(run.seed);
  std::vector<std::uint64_t> lacking;
  for (std::size_t i = 0; i < count; ++i) {
    if (!done.contains(seeds_[i])) lacking.push_back(seeds_[i]);
  }
  const std::uint64_t misses = one.runs.all.size() - one.runs.good();
  if (lacking.empty() || misses > misses_max_) return {};
  if (question_.shown) {
    const bool decides = misses_max_ < seeds_.size();
    question_.shown->name_step((decides ? "mix " + with_separators(tried_.size()) : "other seeds") +
                               ", " + (one.domain.empty() ? "no loss" : "loss of " + one.domain));
  }
  TRY(one.runs.add(
      [&](std::uint64_t seed) { return GoalRun::of(plan_of(placed, one, seed), seed); }, lacking,
      misses_max_ - misses, question_.jobs, question_.shown.get()));
  std::ranges::sort(one.runs.all, {}, &GoalRun::seed);
  return {};
}

Result<bool> MixTrials::run(const Mix& placed, bool thorough) {
  const auto [found, is_new] = tried_.try_emplace(placed);
  Tried& tried = found->second;
  if (is_new) tried.cases = cases_of(placed);
  if (tried.missed) return false;
  std::vector<std::size_t> order(tried.cases.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_sort(order.begin() + 1, order.end(), [&](std::size_t a, std::size_t b) {
    return std::ranges::find(suspects_, tried.cases[a].domain) <
           std::ranges::find(suspects_, tried.cases[b].domain);
  });
  if (!thorough) order.resize(std::min(order.size(), kScreenedCases));
  for (const std::size_t index : order) {
    Case& one = tried.cases[index];
    const auto misses = [&] { return one.runs.all.size() - one.runs.good(); };
    if (!thorough) TRY(add_runs(placed, one, misses_max_ + 1));
    if (thorough || misses() > 0) TRY(add_runs(placed, one, seeds_.size()));
    if (misses() <= misses_max_) continue;
    one.runs.put_misses_first(seeds_);
    std::erase(suspects_, one.domain);
    suspects_.insert(suspects_.begin(), one.domain);
    tried.missed = index;
    return false;
  }
  tried.confirmed = tried.confirmed || thorough;
  return true;
}

}  // namespace meseta::planning
