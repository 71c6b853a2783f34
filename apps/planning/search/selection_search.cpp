#include "planning/search/selection_search.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace meseta::planning {

namespace {

// The limits on the effort of a search. One step is roughly the work of checking one agent for one
// task.
constexpr std::int64_t kSearchStepsMin = 10'000'000;
constexpr std::int64_t kSearchStepsMax = 180'000'000;
constexpr std::int64_t kRoughSearchStepsMax = kSearchStepsMax / 10;
constexpr std::int64_t kSearchStepsOfTask = 10'000;
constexpr std::int64_t kLpSteps = 300'000'000;

void add_round_robin(const Candidates& candidates, std::set<std::size_t> columns, std::size_t count,
                     Selection& chosen) {
  for (auto next = columns.begin(); count > 0 && !columns.empty();) {
    if (next == columns.end()) next = columns.begin();
    const std::vector<std::uint32_t>& column = candidates.columns[*next];
    const auto agent =
        std::ranges::find_if(column, [&](std::uint32_t one) { return !chosen[one]; });
    if (agent == column.end()) {
      next = columns.erase(next);
      continue;
    }
    chosen[*agent] = true;
    --count;
    ++next;
  }
}

}  // namespace

SelectionSearch::SelectionSearch(const SearchInput& input, Options options)
    : input_(input),
      candidates_(input.candidates),
      options_(std::move(options)),
      lp_effort_{kLpSteps},
      failures_(candidates_.fixed.size()) {}

Int128 SelectionSearch::price_of(const Selection& chosen) const {
  return candidates_.covering.price_of(candidates_.mix_of(chosen));
}

Int128 SelectionSearch::price() const { return best_ ? price_of(*best_) : kBeyondAllPrices; }

std::vector<double> SelectionSearch::surpluses(const Selection& chosen) const {
  std::vector<double> all;
  all.reserve(candidates_.supplies.size());
  for (const Supply& supply : candidates_.supplies)
    all.push_back(supply.surplus(chosen, input_.survival));
  return all;
}

const Supply* SelectionSearch::short_supply_without(std::uint32_t agent,
                                                    const std::vector<double>& surplus) const {
  for (std::size_t i = 0; i < surplus.size(); ++i) {
    const Supply& supply = candidates_.supplies[i];
    if (supply.per_agent[agent] <= surplus[i]) continue;
    if (!supply.survives_domain_loss) return &supply;
    // This supply ignores its largest failure domain, and the agent may be in that domain. So
    // recompute the surplus without the agent.
    Selection rest = *best_;
    rest[agent] = false;
    if (supply.surplus(rest, input_.survival) < 0) return &supply;
  }
  return nullptr;
}

PackingAttempt SelectionSearch::attempt_packing(const Selection& chosen,
                                                const std::vector<double>& cost) {
  const Arrangement::Mark mark = input_.cluster.mark();
  PackingAttempt attempt(input_, chosen, cost, effort_);
  options_.quick_test(attempt);
  input_.cluster.roll_back(mark);
  if (attempt.is_ok()) best_ = chosen;
  return attempt;
}

void SelectionSearch::start_within(const MixRange& range) {
  const Covering::Relaxed relaxed = candidates_.covering.relax(range, lp_effort_);
  Mix mix;
  std::vector<double> cost;
  for (std::size_t j = 0; j < range.most.size(); ++j) {
    mix.push_back(static_cast<std::uint32_t>(std::llround(relaxed.mix[j])));
    const auto price = static_cast<double>(candidates_.covering.prices[j]);
    cost.push_back(range.most[j] == 0 ? PackingAttempt::kNever
                                      : relaxed.reduced_costs[j] / std::max(price, 1.0));
  }
  if (cost_.empty()) {
    cost_ = cost;
    bound_ = relaxed.bound;
  }
  grow_until_fit(candidates_.selection_of(mix), cost);
}

void SelectionSearch::grow_until_fit(Selection chosen, const std::vector<double>& cost) {
  // The tasks are placed differently in each round, so adding only the missing agents might never
  // be enough. A growing margin of extra agents makes sure that the loop ends.
  std::size_t margin = chosen.size() / 1000;
  for (std::size_t round = 0; price_of(chosen) < price() && !(best_ && effort_.spent()); ++round) {
    const PackingAttempt attempt = attempt_packing(chosen, cost);
    if (attempt.is_ok()) return;
    failure_ = attempt.failure();
    const Selection before = chosen;
    std::set<std::size_t> columns;
    for (const std::uint32_t agent : attempt.wanted()) {
      chosen[agent] = true;
      columns.insert(candidates_.column_of[agent]);
    }
    const bool blind = columns.empty() || round >= 12;
    if (blind || round >= 4 || (round > 0 && effort_.spent()))
      margin = std::min(2 * margin + 1, chosen.size());
    for (std::size_t j = 0; blind && j < cost.size(); ++j) columns.insert(j);
    std::erase_if(columns, [&](std::size_t j) { return cost[j] >= PackingAttempt::kNever; });
    add_round_robin(candidates_, std::move(columns), margin, chosen);
    if (chosen == before) return;
  }
}

void SelectionSearch::trim() {
  if (!best_) return;
  std::vector<std::uint32_t> order(candidates_.optional.rbegin(), candidates_.optional.rend());
  std::ranges::stable_sort(order, std::greater<>(), [&](std::uint32_t agent) {
    return candidates_.covering.prices[candidates_.column_of[agent]];
  });
  // Marks the columns in which the removal of an agent has failed. Their agents are tried last,
  // because the effort may not suffice for all agents.
  std::vector<bool> resists(candidates_.columns.size());
  for (std::size_t batch = 1 + order.size() / 500; !effort_.spent();) {
    Selection chosen = *best_;
    std::vector<double> surplus = surpluses(chosen);
    effort_.spend(surplus.size() * chosen.size() / 32);
    std::erase_if(order,
                  [&](std::uint32_t agent) { return !chosen[agent] || !failures_[agent].empty(); });
    std::vector<std::uint32_t> dropped;
    for (std::size_t i = 0; i < order.size() && dropped.size() < batch; ++i) {
      const std::uint32_t agent = order[i];
      if (options_.equal_agents && resists[candidates_.column_of[agent]]) continue;
      if (short_supply_without(agent, surplus) != nullptr) continue;
      for (std::size_t s = 0; s < surplus.size(); ++s)
        surplus[s] -= candidates_.supplies[s].per_agent[agent];
      chosen[agent] = false;
      dropped.push_back(agent);
    }
    if (dropped.empty()) return;
    const PackingAttempt attempt = attempt_packing(chosen, {});
    batch = attempt.is_ok() ? 2 * dropped.size() : (dropped.size() + 3) / 4;
    if (attempt.is_ok() || dropped.size() > 1) continue;
    failures_[dropped.front()] = attempt.failure();
    resists[candidates_.column_of[dropped.front()]] = true;
    std::stable_partition(order.begin(), order.end(), [&](std::uint32_t agent) {
      return !resists[candidates_.column_of[agent]];
    });
  }
}

// Tries to replace chosen agents with agents of another price. Agents with the same price usually
// have the same size. So for each price, this first tries a selection without any such agent, and
// then replaces these agents one at a time with cheaper agents.
void SelectionSearch::replace() {
  const Covering& covering = candidates_.covering;
  std::set<std::int64_t> tried;
  for (std::size_t j = 0; best_ && j < covering.prices.size() && !effort_.spent(); ++j) {
    const auto is_chosen = [&](std::uint32_t agent) -> bool { return (*best_)[agent]; };
    const std::vector<std::uint32_t>& column = candidates_.columns[j];
    if (price() <= bound_ || std::ranges::none_of(column, is_chosen)) continue;
    MixRange others = covering.range;
    std::vector<double> cheaper = cost_;
    for (std::size_t i = 0; i < cheaper.size(); ++i) {
      if (covering.prices[i] == covering.prices[j]) others.most[i] = 0;
      if (covering.prices[i] >= covering.prices[j]) cheaper[i] = PackingAttempt::kNever;
    }
    if (tried.insert(covering.prices[j]).second && covering.unmet_by(others.most) == nullptr) {
      start_within(others);
    }
    if (std::ranges::min(cheaper) >= PackingAttempt::kNever) continue;
    for (Int128 before = kBeyondAllPrices; std::exchange(before, price()) > price();) {
      const auto last = std::find_if(column.rbegin(), column.rend(), is_chosen);
      if (last == column.rend()) break;
      Selection chosen = *best_;
      chosen[*last] = false;
      grow_until_fit(std::move(chosen), cheaper);
    }
  }
}

void SelectionSearch::search_by_price() {
  lp_effort_.left = kLpSteps / 300 * options_.effort_percent;
  MixQueue queue(candidates_.covering, lp_effort_);
  // The lowest price of a mix that failed the tests but was not proven to be too small.
  Int128 unproved = kBeyondAllPrices;
  while (const auto mix = queue.front(price())) {
    if (effort_.spent()) break;
    const Selection chosen = candidates_.selection_of(*mix);
    const std::vector<double> surplus = surpluses(chosen);
    effort_.spend(20 + surplus.size() * chosen.size() / 32);
    const std::int64_t steps = effort_.left / (unproved == kBeyondAllPrices ? 3 : 50);
    ExhaustiveSearch::Proof proof{{steps},
                                  !options_.equal_agents || candidates_.mix_of(chosen) != *mix};
    if (std::ranges::all_of(surplus, [](double one) { return one >= 0; }) &&
        !attempt_packing(chosen, {}).is_ok()) {
      const Arrangement::Mark mark = input_.cluster.mark();
      if (options_.thorough_test(chosen, proof)) best_ = chosen;
      input_.cluster.roll_back(mark);
      effort_.left -= steps - proof.effort.left;
    }
    if (!proof.holds()) unproved = std::min(unproved, candidates_.covering.price_of(*mix));
    queue.drop({*mix, *mix});
  }
  bound_ = std::max(bound_, std::min(unproved, queue.bound()));
}

void SelectionSearch::run() {
  const Covering& covering = candidates_.covering;
  if (covering.unmet_by(covering.range.most) != nullptr) {
    bound_ = kBeyondAllPrices;
    failure_ = attempt_packing(candidates_.selection_of(covering.range.most), {}).failure();
    return;
  }
  const std::int64_t steps =
      std::min(options_.is_rough ? kRoughSearchStepsMax : kSearchStepsMax,
               kSearchStepsMin + kSearchStepsOfTask * std::ssize(input_.cluster.state().tasks)) /
      100 * options_.effort_percent;
  // Each phase gets a share of the steps. Steps that a phase leaves unused or overspends carry over
  // to the next phase.
  effort_.left = steps / 2;
  start_within(covering.range);
  trim();
  const std::optional<Selection> trimmed = best_;
  effort_.left += steps / 8;
  replace();
  effort_.left += steps / 8;
  search_by_price();
  effort_.left += steps / 4;
  if (best_ != trimmed) std::ranges::fill(failures_, "");
  trim();
}

void SelectionSearch::confirm() { grow_until_fit(*std::exchange(best_, std::nullopt), cost_); }

std::vector<SelectionSearch::Reason> SelectionSearch::reasons() const {
  std::vector<Reason> all(failures_.size());
  const std::vector<double> surplus = surpluses(*best_);
  for (const std::uint32_t agent : candidates_.optional) {
    if ((*best_)[agent]) all[agent] = {short_supply_without(agent, surplus), failures_[agent]};
  }
  return all;
}

}  // namespace meseta::planning
