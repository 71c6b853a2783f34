#include "planning/questions/size_search.hpp"

#include <algorithm>
#include <numeric>

#include "engine/base/try.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/first_true.hpp"

namespace meseta::planning {

SizeSearch::SizeSearch(const Question& question, const Setting& setting, std::uint64_t needed)
    : question_(question), setting_(setting), needed_(needed), order_(question.seeds.count()) {
  std::iota(order_.begin(), order_.end(), question.seeds.first);
}

Result<std::optional<std::int64_t>> SizeSearch::run() {
  const std::int64_t last = setting_.range().last();
  const std::uint64_t seeds = order_.size();
  // Validate the first, second and last values now, so that an invalid --min, --max or --step is
  // reported before any simulation runs.
  for (const std::int64_t index : {last, std::int64_t{0}, std::min<std::int64_t>(1, last)}) {
    if (setting_.counts_agents()) break;
    TRY(setting_.plan(index));
  }
  const auto near = first_true(last, setting_.guess(), [&](std::int64_t index) {
    return passes(index, {.seeds = 1, .misses = 0});
  });
  if (!near) return std::unexpected(near.error());
  const auto found = first_true(last, *near, [&](std::int64_t index) {
    return passes(index, {.seeds = seeds, .misses = seeds - needed_});
  });
  if (!found) return std::unexpected(found.error());
  if (*found > 0) {
    const auto done = passes(*found - 1, {.seeds = seeds, .misses = seeds});
    if (!done) return std::unexpected(done.error());
  }
  for (auto& [index, one] : tried_) std::ranges::sort(one.runs.all, {}, &GoalRun::seed);
  return *found > last ? std::nullopt : std::optional(*found);
}

Result<bool> SizeSearch::passes(std::int64_t index, Criterion demanded) {
  Tried& tried = tried_[index];
  std::vector<std::uint64_t> seeds(order_.begin(),
                                   order_.begin() + static_cast<std::ptrdiff_t>(demanded.seeds));
  for (const GoalRun& run : tried.runs.all) std::erase(seeds, run.seed);
  const auto misses = [&] { return tried.runs.all.size() - tried.runs.good(); };
  if (misses() > demanded.misses || seeds.empty()) return misses() <= demanded.misses;

  auto plan = setting_.plan(index);
  if (!plan) {
    // With too few agents, the scenario can be invalid because a fault names an agent that does not
    // exist. If a larger size has run, this counts as a miss and not as an error.
    const bool larger_ran = std::any_of(tried_.upper_bound(index), tried_.end(),
                                        [](const auto& one) { return one.second.agents > 0; });
    if (!setting_.counts_agents() || !larger_ran) return std::unexpected(plan.error());
    tried.invalid = plan.error().message;
    return false;
  }
  if (question_.goals_lowered) plan->goals = question_.plan.goals;
  tried.agents = agent_count(plan->scenario);
  TRY(tried.runs.add(*plan, seeds, demanded.misses - misses(), question_.jobs,
                     question_.shown.get()));
  tried.runs.put_misses_first(order_);
  return misses() <= demanded.misses;
}

Result<void> SizeSearch::prove() {
  const Criterion all{.seeds = order_.size(), .misses = order_.size() - needed_};
  for (std::int64_t index = 0; index <= setting_.range().last(); ++index) {
    const auto good = passes(index, all);
    TRY(good);
    if (*good) break;
  }
  if (bound() > 0) TRY(passes(bound() - 1, {.seeds = all.seeds, .misses = all.seeds}));
  for (auto& [index, one] : tried_) std::ranges::sort(one.runs.all, {}, &GoalRun::seed);
  return {};
}

std::int64_t SizeSearch::bound() const {
  std::int64_t first = 0;
  for (const auto& [index, one] : tried_) {
    const bool missed = one.runs.all.size() - one.runs.good() > order_.size() - needed_;
    if (index == first && (missed || !one.invalid.empty())) ++first;
  }
  return first;
}

}  // namespace meseta::planning
