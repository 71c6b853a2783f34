#include "planning/search/goal_mix_search.hpp"

#include <algorithm>
#include <numeric>

#include "engine/base/try.hpp"
#include "planning/questions/first_true.hpp"

namespace meseta::planning {

namespace {

constexpr std::int64_t kGoalQueueSteps = 50'000'000;

std::vector<std::size_t> costliest_first(const Covering& choice) {
  std::vector<std::size_t> order(choice.prices.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, std::greater<>(), [&](auto i) { return choice.prices[i]; });
  return order;
}

}  // namespace

GoalMixSearch::GoalMixSearch(const Offers& offers, MixTrials& trials, Options options)
    : offers_(offers),
      trials_(trials),
      spread_(offers),
      by_class_(offers.choice_by_class),
      by_column_(offers.choice),
      options_(options) {
  // Require at least one agent, because a scenario without agents is invalid.
  for (Covering* const choice : {&by_class_, &by_column_})
    choice->rows.push_back({std::vector<double>(choice->prices.size(), 1), 1});
}

Int128 GoalMixSearch::ceiling() const {
  return found_.mix ? by_column_.price_of(*found_.mix) : kBeyondAllPrices;
}

Result<bool> GoalMixSearch::passes(const Mix& placed) {
  if (!trials_.tried().contains(placed) && (exhausted() || by_column_.unmet_by(placed) != nullptr))
    return false;
  auto good = trials_.screen(placed);
  // Between two mixes with the same price, prefer the mix with fewer agents.
  const auto rank = [&](const Mix& mix) {
    return std::pair(by_column_.price_of(mix), std::accumulate(mix.begin(), mix.end(), 0ULL));
  };
  if (good && *good && (!found_.mix || rank(placed) < rank(*found_.mix))) found_.mix = placed;
  return good;
}

Result<bool> GoalMixSearch::passes_if_spread(const Mix& totals) {
  const std::optional<Mix> placed = spread_.place(totals);
  if (!placed) return false;
  placed_of_[totals] = *placed;
  return passes(*placed);
}

const Mix* GoalMixSearch::larger_failed_mix(const Mix& totals) const {
  const Mix* largest = nullptr;
  for (const auto& [other, placed] : placed_of_) {
    if (std::ranges::equal(totals, other, std::less_equal<>()) && trials_.has_missed(placed))
      largest = &other;
  }
  return largest;
}

Result<void> GoalMixSearch::minimize(Mix totals) {
  const auto good = passes_if_spread(totals);
  TRY(good);
  if (!*good) return {};
  for (const std::size_t i : costliest_first(by_class_)) {
    const std::uint32_t least = by_class_.range.least[i];
    const std::int64_t last = totals[i] - least;
    const auto first = first_true(last, std::nullopt, [&](std::int64_t more) -> Result<bool> {
      if (more == last) return true;
      totals[i] = least + static_cast<std::uint32_t>(more);
      return larger_failed_mix(totals) != nullptr ? Result<bool>(false) : passes_if_spread(totals);
    });
    TRY(first);
    totals[i] = least + static_cast<std::uint32_t>(*first);
  }
  return {};
}

void GoalMixSearch::add_agents(Mix& totals, std::size_t of_class, Int128 count) const {
  const std::uint32_t before = totals[of_class];
  const std::uint32_t most =
      std::min(std::max(options_.guess_max, before), by_class_.range.most[of_class]);
  const auto wanted = static_cast<std::int64_t>(std::clamp<Int128>(count, 0, most - before));
  const auto with_fewer = [&](std::int64_t fewer) {
    totals[of_class] = before + static_cast<std::uint32_t>(wanted - fewer);
    return fewer == wanted || spread_.place(totals).has_value();
  };
  with_fewer(*first_true(wanted, 0, with_fewer));
}

Mix GoalMixSearch::grown(Mix totals, Int128 money) const {
  std::vector<std::size_t> classes;
  for (std::size_t i = 0; i < totals.size(); ++i) {
    if (totals[i] < by_class_.range.most[i]) classes.push_back(i);
  }
  // The first round divides the money equally among the classes, because a miss then rules out the
  // most mixes. The second round spends what is left.
  for (std::size_t turn = 0; turn < 2 * classes.size(); ++turn) {
    const std::size_t i = classes[turn % classes.size()];
    const Int128 sum = turn < classes.size() ? money / Int128{classes.size() - turn} : money;
    const std::int64_t price = by_class_.prices[i];
    const std::uint32_t before = totals[i];
    add_agents(totals, i, price == 0 ? options_.guess_max : sum / price);
    money -= Int128{price} * (totals[i] - before);
  }
  return totals;
}

Result<void> GoalMixSearch::start() {
  const MixRange& range = by_class_.range;
  Mix totals;
  for (std::size_t i = 0; i < range.most.size(); ++i)
    totals.push_back(std::min(offers_.columns[i].count, range.most[i]));
  for (Mix before; !found_.mix && totals != before;) {
    TRY(minimize(totals));
    before = totals;
    for (std::size_t i = 0; i < totals.size(); ++i) add_agents(totals, i, totals[i] + 1);
  }
  for (std::size_t i = 0; found_.mix && i < totals.size(); ++i) {
    const Int128 money = ceiling() - 1 - by_class_.price_of(range.least);
    totals = range.least;
    if (by_class_.prices[i] > 0) add_agents(totals, i, money / by_class_.prices[i]);
    if (larger_failed_mix(totals) == nullptr) TRY(minimize(totals));
  }
  return {};
}

Result<void> GoalMixSearch::try_largest() {
  Effort effort{kGoalQueueSteps};
  MixQueue queue(by_class_, effort);
  while (const auto totals = queue.front(ceiling())) {
    effort.spend(placed_of_.size() + std::accumulate(totals->begin(), totals->end(), 0ULL));
    if (const Mix* const miss = larger_failed_mix(*totals)) {
      queue.drop({by_class_.range.least, *miss});
    } else if (!spread_.place(*totals)) {
      queue.drop({*totals, by_class_.range.most});
    } else if (exhausted() || (!found_.mix && std::ranges::max(*totals) > options_.guess_max)) {
      break;
    } else {
      TRY(minimize(grown(*totals, ceiling() - 1 - by_class_.price_of(*totals))));
    }
  }
  found_.assumed_bound = queue.bound();
  return {};
}

Result<void> GoalMixSearch::trim_sites() {
  if (!found_.mix) return {};
  Mix placed = *found_.mix;
  for (const std::size_t i : costliest_first(by_column_)) {
    const std::uint32_t least = by_column_.range.least[i];
    const std::int64_t last = placed[i] - least;
    const auto first = first_true(last, last, [&](std::int64_t more) -> Result<bool> {
      placed[i] = least + static_cast<std::uint32_t>(more);
      return more == last ? Result<bool>(true) : passes(placed);
    });
    TRY(first);
    placed[i] = least + static_cast<std::uint32_t>(*first);
  }
  return {};
}

Result<void> GoalMixSearch::try_cheapest() {
  Effort effort{kGoalQueueSteps};
  MixQueue queue(by_column_, effort);
  const std::size_t affordable = mixes_max_ - std::min(mixes_max_, trials_.tried().size());
  std::vector<Mix> open;
  std::size_t untried = 0;
  while (const auto placed = untried <= affordable ? queue.front(ceiling()) : std::nullopt) {
    const bool allowed = offers_.allows(*placed);
    if (allowed && !trials_.has_missed(*placed)) {
      open.push_back(*placed);
      untried += trials_.tried().contains(*placed) ? 0U : 1U;
    }
    queue.drop({*placed, allowed ? *placed : by_column_.range.most});
  }
  // Trying only some of the cheaper mixes proves nothing. So they are tried only if all of them can
  // be tried, or if no good mix is known yet.
  const bool worthwhile = untried <= affordable || !found_.mix;
  found_.bound = std::min(queue.bound(), ceiling());
  for (const Mix& placed : open) {
    if (worthwhile) TRY(passes(placed));
    if (trials_.has_missed(placed)) continue;
    found_.bound = std::min(found_.bound, by_column_.price_of(placed));
    break;
  }
  return {};
}

Result<GoalMixSearch::Found> GoalMixSearch::run() {
  for (const auto step : {&GoalMixSearch::start, &GoalMixSearch::try_largest,
                          &GoalMixSearch::trim_sites, &GoalMixSearch::try_cheapest}) {
    // try_largest() could use up any number of mixes, so a quarter of the limit is reserved for the
    // later steps.
    mixes_max_ = options_.mixes_max;
    if (step == &GoalMixSearch::try_largest) mixes_max_ -= mixes_max_ / 4;
    for (const std::optional<Mix> confirmed = found_.mix;; found_.mix = confirmed) {
      TRY((this->*step)());
      if (found_.mix == confirmed) break;
      const auto good = trials_.confirm(*found_.mix);
      TRY(good);
      if (*good) break;
    }
    // If a mix meets the goals although a larger mix has missed them, the assumptions behind
    // `assumed_bound` are false for this scenario.
    if (step != &GoalMixSearch::try_largest && found_.mix &&
        larger_failed_mix(offers_.totals_of(*found_.mix)) != nullptr) {
      found_.assumed_bound = 0;
    }
  }
  found_.assumed_bound = std::clamp(found_.assumed_bound, found_.bound, ceiling());
  return std::move(found_);
}

}  // namespace meseta::planning
