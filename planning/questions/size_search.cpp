#include "planning/questions/size_search.hpp"

#include <algorithm>
#include <numeric>
#include <set>

#include "engine/base/try.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/first_true.hpp"

namespace meseta::cli::planning {

SizeSearch::SizeSearch(const Question& question, const Setting& setting, std::uint64_t needed)
    : question_(question), setting_(setting), needed_(needed), order_(question.seeds.count()) {
  std::iota(order_.begin(), order_.end(), question.seeds.first);
}

Result<std::optional<std::int64_t>> SizeSearch::run() {
  const std::int64_t last = setting_.range().last();
  const std::uint64_t seeds = order_.size();
  // A wrong bound or step is reported before the first run.
  for (const std::int64_t index : {last, std::int64_t{0}, std::min<std::int64_t>(1, last)}) {
    if (setting_.counts_agents()) break;
    TRY(setting_.plan(index));
  }
  const auto near = first_true(last, setting_.guess(), [&](std::int64_t index) {
    return passes(index, {.seeds = 1, .misses = 0});
  });
  if (!near) return tl::unexpected(near.error());
  const auto found = first_true(last, *near, [&](std::int64_t index) {
    return passes(index, {.seeds = seeds, .misses = seeds - needed_});
  });
  if (!found) return tl::unexpected(found.error());
  if (*found > 0) {
    const auto done = passes(*found - 1, {.seeds = seeds, .misses = seeds});
    if (!done) return tl::unexpected(done.error());
  }
  for (auto& [index, one] : tried_) std::ranges::sort(one.runs.all, {}, &GoalRun::seed);
  return *found > last ? std::nullopt : std::optional(*found);
}

Result<bool> SizeSearch::passes(std::int64_t index, Demanded demanded) {
  Tried& tried = tried_[index];
  std::vector<std::uint64_t> seeds(order_.begin(),
                                   order_.begin() + static_cast<std::ptrdiff_t>(demanded.seeds));
  for (const GoalRun& run : tried.runs.all) std::erase(seeds, run.seed);
  const auto misses = [&] { return tried.runs.all.size() - tried.runs.good(); };
  if (misses() > demanded.misses || seeds.empty()) return misses() <= demanded.misses;

  const auto plan = setting_.plan(index);
  if (!plan) {
    // With too few agents, a fault can name one that does not exist.
    const bool larger_ran = std::any_of(tried_.upper_bound(index), tried_.end(),
                                        [](const auto& one) { return one.second.agents > 0; });
    if (!setting_.counts_agents() || !larger_ran) return tl::unexpected(plan.error());
    tried.invalid = plan.error().message;
    return false;
  }
  tried.agents = agent_count(plan->scenario);
  TRY(run_seeds(*plan, seeds, demanded.misses - misses(), tried.runs));
  std::set<std::uint64_t> missed;
  for (const GoalRun& run : tried.runs.all) {
    if (!run.good()) missed.insert(run.seed);
  }
  std::stable_partition(order_.begin(), order_.end(),
                        [&](std::uint64_t seed) { return missed.contains(seed); });
  return missed.size() <= demanded.misses;
}

Result<void> SizeSearch::run_seeds(const RunPlan& plan, const std::vector<std::uint64_t>& seeds,
                                   std::uint64_t misses_max, GoalRuns& runs) const {
  const PieceOfWork work = [&](std::size_t piece) {
    return packed(GoalRun::of(plan, seeds[piece]));
  };
  Pieces pieces;
  std::map<std::size_t, Result<std::string>> done;
  std::uint64_t misses = 0;
  for (std::size_t started = 0, taken = 0; taken < seeds.size() && misses <= misses_max;) {
    if (const auto next = done.find(taken); next != done.end()) {
      if (!next->second) return tl::unexpected(next->second.error());
      runs.all.push_back(unpacked_as<GoalRun>(*next->second));
      if (!runs.all.back().good()) ++misses;
      ++taken;
    } else if (started < seeds.size() && pieces.running() < question_.jobs) {
      TRY(pieces.start(started++, work));
    } else if (auto one = pieces.wait(minutes(1))) {
      done.emplace(one->piece, std::move(one->result));
    }
  }
  return {};
}

}  // namespace meseta::cli::planning
