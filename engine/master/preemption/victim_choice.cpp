#include "engine/master/preemption/victim_choice.hpp"

#include <algorithm>
#include <compare>
#include <numeric>

namespace meseta::master {

namespace {

// The resolution with which a candidate's size is measured, as a fraction of each need.
constexpr std::int64_t kSizeSteps = 1024;
// One call of a VictimTest costs about as much as this many search steps.
constexpr std::int64_t kStepsOfTest = 16;
constexpr std::size_t kBranchDepthMax = 256;

std::weak_ordering compare_levels(const VictimLevel& a, const VictimLevel& b) {
  if (a.priority != b.priority) return a.priority <=> b.priority;
  const std::weak_ordering by_rank =
      a.rank && b.rank
          ? *a.rank <=> *b.rank
          : std::weak_ordering(static_cast<bool>(a.rank) <=> static_cast<bool>(b.rank));
  return by_rank != 0 ? by_rank : a.harm <=> b.harm;
}

void add_lowest(VictimCost& cost, const VictimLevel& level, std::uint32_t tasks) {
  if (cost.levels.empty() || compare_levels(cost.levels.back(), level) != 0) {
    cost.levels.push_back({level.priority, 0, level.rank, level.harm});
  }
  cost.levels.back().tasks += tasks;
}

}  // namespace

bool operator<(const VictimCost& a, const VictimCost& b) {
  for (std::size_t i = 0; i < std::min(a.levels.size(), b.levels.size()); ++i) {
    if (const auto order = compare_levels(a.levels[i], b.levels[i]); order != 0) return order < 0;
    if (a.levels[i].tasks != b.levels[i].tasks) return a.levels[i].tasks < b.levels[i].tasks;
  }
  return a.levels.size() != b.levels.size() ? a.levels.size() < b.levels.size()
                                            : a.lost_work < b.lost_work;
}

std::span<const std::int64_t> VictimChoice::gives(const VictimProblem::Effect& effect) const {
  return std::span(problem_->gives).subspan(effect.gives_begin, needs_.size());
}

std::span<const VictimProblem::Take> VictimChoice::takes(
    const VictimProblem::Effect& effect) const {
  return std::span(problem_->takes)
      .subspan(effect.takes_begin, effect.takes_end - effect.takes_begin);
}

std::int64_t VictimChoice::gives_at_most(std::uint32_t candidate, std::size_t need) const {
  const VictimProblem::Candidate& one = problem_->candidates[candidate];
  if (one.executor == VictimProblem::kNoExecutor) return gives(one.effect)[need];
  return gives(one.effect)[need] + gives(problem_->executors[one.executor].effect)[need];
}

// Returns true if the two candidates differ only in their lost work.
bool VictimChoice::alike(std::uint32_t a, std::uint32_t b) const {
  const VictimProblem::Candidate& first = problem_->candidates[a];
  const VictimProblem::Candidate& second = problem_->candidates[b];
  return problem_->test == nullptr && first.level.tasks == second.level.tasks &&
         first.executor == second.executor && compare_levels(first.level, second.level) == 0 &&
         std::ranges::equal(gives(first.effect), gives(second.effect)) &&
         std::ranges::equal(takes(first.effect), takes(second.effect));
}

void VictimChoice::sort_candidates() {
  const auto& all = problem_->candidates;
  const std::size_t width = needs_.size();
  order_.resize(all.size());
  std::iota(order_.begin(), order_.end(), 0);
  sizes_.assign(all.size(), 0);
  for (const std::uint32_t i : order_) {
    for (std::size_t n = 0; n < width; ++n) {
      sizes_[i] += std::min(gives_at_most(i, n), needs_[n]) * kSizeSteps / needs_[n];
    }
    if (all[i].level.tasks > 1) sizes_[i] /= all[i].level.tasks;
    least_lost_work_ = i == 0 ? all[i].lost_work : std::min(least_lost_work_, all[i].lost_work);
  }
  std::sort(order_.begin(), order_.end(), [&](std::uint32_t a, std::uint32_t b) {
    if (const auto order = compare_levels(all[a].level, all[b].level); order != 0) return order < 0;
    if (sizes_[a] != sizes_[b]) return sizes_[a] > sizes_[b];
    return all[a].lost_work != all[b].lost_work ? all[a].lost_work < all[b].lost_work : a < b;
  });
  sums_.assign(width, 0);
  largest_.assign(width, 0);
  for (const std::uint32_t i : order_) {
    for (std::size_t n = 0; n < width; ++n) {
      const std::int64_t amount = gives_at_most(i, n);
      sums_.push_back(sums_[sums_.size() - width] + amount);
      largest_.push_back(std::max(largest_[largest_.size() - width], amount));
    }
  }
}

bool VictimChoice::apply(const VictimProblem::Effect& effect, std::int64_t sign) {
  for (std::size_t n = 0; n < needs_.size(); ++n) needs_[n] -= sign * gives(effect)[n];
  bool allowed = true;
  for (const auto& [allowance, amount] : takes(effect)) {
    allowances_[allowance] -= sign * amount;
    allowed = allowed && allowances_[allowance] >= 0;
  }
  return allowed;
}

bool VictimChoice::count(std::uint32_t candidate, std::int64_t sign) {
  const VictimProblem::Candidate& one = problem_->candidates[candidate];
  const bool allowed = apply(one.effect, sign);
  if (one.executor == VictimProblem::kNoExecutor) return allowed;
  std::int64_t& left = executor_tasks_[one.executor];
  const bool had_ended = left == 0;
  left -= sign * one.level.tasks;
  if (!had_ended && left > 0) return allowed;
  return apply(problem_->executors[one.executor].effect, sign) && allowed;
}

bool VictimChoice::is_enough() {
  if (std::ranges::any_of(needs_, [](std::int64_t need) { return need > 0; })) return false;
  if (problem_->test == nullptr) return true;
  steps_left_ -= kStepsOfTest;
  return problem_->test->passes(chosen_);
}

// Returns true if the chosen set, plus `more` candidates of the lowest possible cost, would be
// cheaper than the best set so far.
bool VictimChoice::could_win(std::uint32_t more) {
  cost_.levels.clear();
  cost_.lost_work = least_lost_work_ * more;
  for (const std::uint32_t i : chosen_) {
    const VictimProblem::Candidate& one = problem_->candidates[i];
    add_lowest(cost_, one.level, one.level.tasks);
    cost_.lost_work += one.lost_work;
  }
  if (more > 0) add_lowest(cost_, problem_->candidates[order_.front()].level, more);
  return best_ ? cost_ < best_->cost : to_beat_ == nullptr || cost_ < *to_beat_;
}

// Returns a lower bound on how many of the first `end` candidates in order_ must be added to meet
// the remaining needs. Returns nullopt if all of them together are not enough.
std::optional<std::uint32_t> VictimChoice::min_additional(std::size_t end) const {
  std::int64_t fewest = 0;
  for (std::size_t n = 0; n < needs_.size(); ++n) {
    if (needs_[n] <= 0) continue;
    const std::size_t at = end * needs_.size() + n;
    if (sums_[at] < needs_[n]) return std::nullopt;
    fewest = std::max(fewest, (needs_[n] - 1) / largest_[at] + 1);
  }
  return static_cast<std::uint32_t>(fewest);
}

// Records the chosen set, minus its unnecessary victims, as the best set if it is cheaper. The
// chosen set must meet all needs, and is restored before this returns.
void VictimChoice::record_minimal_set() {
  const std::vector<std::uint32_t> whole = chosen_;
  std::vector<std::uint32_t> spared;
  for (auto at = chosen_.begin(); at != chosen_.end();) {
    const std::uint32_t candidate = *at;
    at = chosen_.erase(at);
    count(candidate, -1);
    if (is_enough()) {
      spared.push_back(candidate);
    } else {
      count(candidate, 1);
      at = chosen_.insert(at, candidate) + 1;
    }
  }
  if (could_win(0)) best_ = {chosen_, cost_};
  for (const std::uint32_t candidate : spared) count(candidate, 1);
  chosen_ = whole;
}

void VictimChoice::choose_greedily() {
  bool found = is_enough();
  for (auto next = order_.begin(); !found && next != order_.end(); ++next) {
    if (count(*next, 1)) {
      chosen_.push_back(*next);
      found = is_enough();
    } else {
      count(*next, -1);
    }
  }
  std::reverse(chosen_.begin(), chosen_.end());
  if (found) record_minimal_set();
  for (const std::uint32_t candidate : chosen_) count(candidate, -1);
  chosen_.clear();
}

// Extends a set that does not meet the needs yet. It tries each of the first `end` candidates in
// order_, and recurses.
void VictimChoice::branch(std::size_t end) {
  // Among candidates that are alike, the earlier ones lose less work. So a set that has one of them
  // must also have the one before it.
  const bool forced = end > 0 && !chosen_.empty() && alike(order_[end], order_[end - 1]);
  for (std::size_t i = forced ? end - 1 : 0; i < end && steps_left_-- > 0; ++i) {
    const bool allowed = count(order_[i], 1);
    chosen_.push_back(order_[i]);
    const std::optional<std::uint32_t> more = allowed ? min_additional(i) : std::nullopt;
    if (more && could_win(*more)) {
      if (is_enough()) {
        record_minimal_set();
      } else if (chosen_.size() < kBranchDepthMax) {
        branch(i);
      }
    }
    chosen_.pop_back();
    count(order_[i], -1);
  }
}

std::optional<VictimChoice::Victims> VictimChoice::choose(const VictimProblem& problem,
                                                          const VictimCost* to_beat,
                                                          std::uint32_t& steps) {
  problem_ = &problem;
  to_beat_ = to_beat;
  best_.reset();
  needs_ = problem.needs;
  allowances_ = problem.allowances;
  executor_tasks_.clear();
  for (const auto& executor : problem.executors) executor_tasks_.push_back(executor.tasks);
  sort_candidates();
  const std::optional<std::uint32_t> fewest = min_additional(order_.size());
  if (!fewest || !could_win(*fewest)) return std::nullopt;
  choose_greedily();
  steps_left_ = steps;
  if (could_win(*fewest)) branch(order_.size());
  steps = static_cast<std::uint32_t>(std::max<std::int64_t>(steps_left_, 0));
  return std::move(best_);
}

}  // namespace meseta::master
