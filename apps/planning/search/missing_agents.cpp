#include "planning/search/missing_agents.hpp"

#include <algorithm>

#include "planning/money/money_text.hpp"
#include "planning/search/likely_purchase.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// The search gets only this percentage of the usual effort, because it is one part of another
// answer that should stay quick.
constexpr std::uint32_t kMissingEffortPercent = 10;

}  // namespace

MissingAgents missing_agents(const ClusterState& state,
                             const std::optional<SchedulerSeeds>& seeds) {
  const Scenario& scenario = state.scenario;
  const Purchase::Options options{.choice = choice_of_classes(scenario),
                                  .kept = Selection(state.agents.size(), true),
                                  .effort_percent = kMissingEffortPercent};
  Purchase found = Purchase::of(state, options);
  if (seeds && found.mix) found = LikelyPurchase::of(state, options, found, *seeds).found;
  const bool priced = has_priced_class(scenario);
  MissingAgents missing{.found = found.mix.has_value(), .by_class = Mix(scenario.cluster.size())};
  if (!found.mix) {
    missing.sentence =
        std::string("More agents of the ") + (priced ? "priced classes" : "scenario's classes") +
        (found.bound == kBeyondAllPrices ? " do" : " did") + " not help: " + found.failure + ".";
    if (!found.too_small.empty()) missing.sentence += " " + found.too_small_text(scenario);
    return missing;
  }
  std::string list;
  for (std::size_t i = 0; i < scenario.cluster.size(); ++i) {
    const std::uint32_t more = missing.by_class[i] = (*found.mix)[i] - scenario.cluster[i].count;
    missing.agents += more;
    if (more > 0)
      list += (list.empty() ? "" : ", ") + counted(more, "agent") + " of the class " +
              scenario.cluster[i].name;
  }
  const Int128 price = options.choice.price_of(missing.by_class);
  const auto narrow = [](Int128 sum) {
    return static_cast<std::int64_t>(std::min<Int128>(sum, INT64_MAX));
  };
  missing.bound = narrow(price - (found.price - found.bound));
  if (priced) missing.price = narrow(price);
  if (missing.agents == 0) {
    missing.sentence = "No more agents are needed: all tasks fit if they are placed differently.";
    return missing;
  }
  missing.sentence =
      "Add " + list + (priced ? ", for " + monthly_text(price, scenario.currency) : "") + ". ";
  if (found.price == found.bound) {
    missing.sentence +=
        priced ? "No cheaper option is sufficient." : "Fewer agents are not enough.";
  } else if (seeds && missing.bound == 0) {
    missing.sentence.pop_back();
  } else {
    missing.sentence += (seeds ? "Even the best packing needs " : "The lower bound is ") +
                        (priced ? monthly_text(missing.bound, scenario.currency)
                                : counted(static_cast<std::uint64_t>(missing.bound), "agent")) +
                        ".";
  }
  return missing;
}

}  // namespace meseta::planning
