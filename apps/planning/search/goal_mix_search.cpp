#include "planning/search/goal_mix_search.hpp"

#include <algorithm>
#include <numeric>

#include "engine/base/try.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/first_true.hpp"

namespace meseta::planning {

namespace {

constexpr std::int64_t kGoalQueueSteps = 50'000'000;

}  // namespace

GoalMixSearch::GoalMixSearch(const Question& question, Covering choice, Options options)
    : question_(question),
      choice_(std::move(choice)),
      options_(options),
      guess_max_(std::max(1000U, 10 * agent_count(question.plan.scenario))),
      seeds_(question.seeds.count()) {
  std::iota(seeds_.begin(), seeds_.end(), question.seeds.first);
  // A scenario has at least one agent.
  choice_.rows.push_back({std::vector<double>(choice_.prices.size(), 1), 1});
}

Int128 GoalMixSearch::ceiling() const {
  return found_.mix ? choice_.price_of(*found_.mix) : kBeyondAllPrices;
}

bool GoalMixSearch::is_good(const GoalRuns& runs) const {
  return runs.good() >= options_.seeds_needed;
}

Result<bool> GoalMixSearch::passes(const Mix& mix) {
  if (found_.tried.contains(mix)) return is_good(found_.tried[mix]);
  if (exhausted() || choice_.unmet_by(mix) != nullptr) return false;
  RunPlan plan = question_.plan;
  // Classes grow first, so that the faults of removed agents find others.
  for (const bool grows : {true, false}) {
    for (std::uint32_t i = 0; i < mix.size(); ++i) {
      const AgentClass& agents = plan.scenario.cluster[i];
      if (mix[i] == agents.count || (mix[i] > agents.count) != grows) continue;
      plan.again += " --set cluster." + agents.name + ".count=" + std::to_string(mix[i]);
      resize_class(plan.scenario, i, mix[i]);
    }
  }
  GoalRuns& runs = found_.tried[mix];
  TRY(runs.add(plan, seeds_, seeds_.size() - options_.seeds_needed, question_.jobs,
               question_.shown.get()));
  runs.put_misses_first(seeds_);
  std::ranges::sort(runs.all, {}, &GoalRun::seed);
  if (is_good(runs) && choice_.price_of(mix) <= ceiling()) found_.mix = mix;
  return is_good(runs);
}

const Mix* GoalMixSearch::larger_miss(const Mix& mix) const {
  const Mix* largest = nullptr;
  for (const auto& [other, runs] : found_.tried) {
    if (!is_good(runs) && std::ranges::equal(mix, other, std::less_equal<>())) largest = &other;
  }
  return largest;
}

Result<void> GoalMixSearch::cut_down(Mix mix) {
  const auto good = passes(mix);
  TRY(good);
  if (!*good) return {};
  std::vector<std::size_t> classes(mix.size());
  std::iota(classes.begin(), classes.end(), 0);
  std::ranges::stable_sort(classes, std::greater<>(), [&](auto i) { return choice_.prices[i]; });
  for (const std::size_t i : classes) {
    const std::uint32_t least = choice_.range.least[i];
    const std::int64_t last = mix[i] - least;
    const auto first = first_true(last, std::nullopt, [&](std::int64_t more) -> Result<bool> {
      if (more == last) return true;
      mix[i] = least + static_cast<std::uint32_t>(more);
      return larger_miss(mix) != nullptr ? Result<bool>(false) : passes(mix);
    });
    TRY(first);
    mix[i] = least + static_cast<std::uint32_t>(*first);
  }
  return {};
}

Mix GoalMixSearch::grown(Mix mix, std::size_t of_class, Int128 money) const {
  const std::int64_t price = choice_.prices[of_class];
  const std::uint32_t most = std::max(guess_max_, mix[of_class]);
  const Int128 room = std::min(most, choice_.range.most[of_class]) - mix[of_class];
  mix[of_class] +=
      static_cast<std::uint32_t>(price == 0 ? room : std::clamp<Int128>(money / price, 0, room));
  return mix;
}

Result<void> GoalMixSearch::start() {
  const MixRange& range = choice_.range;
  Mix mix;
  for (const AgentClass& agents : question_.plan.scenario.cluster) {
    mix.push_back(std::min(agents.count, range.most[mix.size()]));
  }
  for (Mix before; !found_.mix && mix != before;) {
    TRY(cut_down(mix));
    before = mix;
    for (std::size_t i = 0; i < mix.size(); ++i) {
      mix[i] = std::min({2 * mix[i] + 1, guess_max_, range.most[i]});
    }
  }
  for (std::size_t i = 0; found_.mix && i < mix.size(); ++i) {
    TRY(cut_down(grown(range.least, i, ceiling() - 1 - choice_.price_of(range.least))));
  }
  return {};
}

Result<void> GoalMixSearch::try_largest() {
  Effort effort{kGoalQueueSteps};
  MixQueue queue(choice_, effort);
  while (auto mix = queue.front(ceiling())) {
    effort.spend(found_.tried.size());
    if (const Mix* const miss = larger_miss(*mix)) {
      queue.drop({choice_.range.least, *miss});
      continue;
    }
    if (exhausted() || !found_.mix) break;
    // Equal sums for all classes rule out the most mixes. The second round spends the rest.
    const std::size_t classes = mix->size();
    for (std::size_t i = 0; i < 2 * classes; ++i) {
      const Int128 money = ceiling() - 1 - choice_.price_of(*mix);
      mix = grown(*mix, i % classes, i < classes ? money / Int128{classes - i} : money);
    }
    TRY(cut_down(*mix));
  }
  found_.assumed_bound = queue.bound();
  return {};
}

Result<void> GoalMixSearch::try_cheapest() {
  Effort effort{kGoalQueueSteps};
  MixQueue queue(choice_, effort);
  while (const auto mix = queue.front(ceiling())) {
    if (exhausted() && !found_.tried.contains(*mix)) break;
    TRY(passes(*mix));
    queue.drop({*mix, *mix});
  }
  found_.bound = std::min(queue.bound(), ceiling());
  return {};
}

Result<GoalMixSearch::Found> GoalMixSearch::run() {
  TRY(start());
  TRY(try_largest());
  TRY(try_cheapest());
  found_.assumed_bound = std::clamp(found_.assumed_bound, found_.bound, ceiling());
  return std::move(found_);
}

}  // namespace meseta::planning
