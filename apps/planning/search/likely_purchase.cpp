#include "planning/search/likely_purchase.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>

#include "planning/search/likely_selection.hpp"

namespace meseta::planning {

namespace {

// The approximate limit on the spare agents that the search can add beyond those that the best
// packing needs.
constexpr std::size_t kLikelySparesMax = 20'000;

class LikelyBuyer {
 public:
  LikelyBuyer(const ClusterState& state, const Purchase::Options& options, const Purchase& packed)
      : options_(options),
        packed_(packed),
        classes_(state.scenario.cluster),
        present_(state.agents.size()),
        state_(with_enough_spares(state)),
        cluster_(state_),
        reach_(reach_of_all()),
        survival_(state_, options.domains) {
    for (const ExposedTask& one : packed.exposed) survival_.exempt[one.task] = true;
  }

  // Returns, for each class, the number of new agents that the best packing needs.
  [[nodiscard]] Mix new_agents_of_packing() const {
    Mix mix(classes_.size());
    for (const Purchase::Agent& agent : std::span(packed_.agents).subspan(present_))
      mix[agent.of_class] += agent.chosen ? 1U : 0U;
    return mix;
  }

  // Returns a mix with the same number and types of machines as `added`, but moves each machine to
  // the equivalent class in the domain that has the fewest such agents.
  [[nodiscard]] Mix spread_over_domains(const Mix& added) const {
    Mix mix(classes_.size());
    const auto size_of = [&](std::size_t i) { return (*packed_.mix)[i] - added[i] + mix[i]; };
    for (std::size_t wanted = 0; wanted < added.size(); ++wanted) {
      for (std::uint32_t n = 0; n < added[wanted]; ++n) {
        std::size_t best = wanted;
        for (std::size_t i = 0; i < mix.size(); ++i) {
          if (size_of(i) < size_of(best) && mix[i] < spares_[i].size() && are_equivalent(i, wanted))
            best = i;
        }
        ++mix[best];
      }
    }
    return mix;
  }

  LikelyPurchase buy(const Mix& added, const SchedulerSeeds& seeds) {
    cluster_.roll_back(0);
    LikelySelection::Options how = beginning_with(added);
    how.seeds = seeds;
    const LikelySelection selection = LikelySelection::of(cluster_, reach_, survival_, how);
    Purchase found{.bound = packed_.bound,
                   .failure = selection.failure,
                   .exposed = packed_.exposed,
                   .too_small = packed_.too_small};
    if (!selection.chosen) return {std::move(found), selection.seeds};
    for (const Shrinking::Step& step : selection.steps)
      found.moves.insert(found.moves.end(), step.moves.begin(), step.moves.end());
    found.moves.insert(found.moves.end(), selection.placed.begin(), selection.placed.end());
    found.held_back = survival_.held_back(cluster_);
    found.list_agents(cluster_, *selection.chosen, options_.choice);
    // The packing's lower bound does not hold if this price is below it. This can happen because
    // tasks that stay may be on agents that the packing could not have given them.
    if (found.price < found.bound)
      found.bound = options_.choice.price_of(options_.choice.range.least);
    return {std::move(found), selection.seeds};
  }

 private:
  ClusterState with_enough_spares(ClusterState state) {
    const Mix added = new_agents_of_packing();
    const std::size_t agents = std::accumulate(packed_.mix->begin(), packed_.mix->end(), 0ULL);
    const std::size_t margin = std::min(16 + 4 * agents, 2 + kLikelySparesMax / classes_.size());
    for (std::uint32_t i = 0; i < classes_.size(); ++i) {
      const std::uint32_t most = std::max(options_.choice.range.most[i], classes_[i].count);
      std::size_t count = std::min<std::size_t>(added[i] + margin, most - classes_[i].count);
      if (packed_.too_small.contains(i)) count = 0;
      spares_.emplace_back();
      while (spares_[i].size() < count) spares_[i].push_back(state.add_spare(i));
    }
    return state;
  }

  EligibleAgents reach_of_all() {
    for (const std::vector<std::uint32_t>& agents : spares_) {
      for (const std::uint32_t agent : agents) cluster_.add(agent);
    }
    return EligibleAgents(cluster_);
  }

  [[nodiscard]] bool are_equivalent(std::size_t a, std::size_t b) const {
    const auto machine = [&](std::size_t i) {
      return std::tie(classes_[i].resources, classes_[i].price, classes_[i].terms.taints);
    };
    return classes_[a].domain != classes_[b].domain && machine(a) == machine(b);
  }

  // Returns the options for a search that starts with the packing's existing agents plus `added`.
  // In the list of agents that the search may add, classes that are already in use come first, and
  // then cheaper classes. Classes with the same price alternate.
  [[nodiscard]] LikelySelection::Options beginning_with(const Mix& added) const {
    LikelySelection::Options how{.start = Selection(state_.agents.size()),
                                 .effort_percent = options_.effort_percent};
    Mix counts(classes_.size());
    for (std::uint32_t agent = 0; agent < present_; ++agent) {
      how.start[agent] = packed_.agents[agent].chosen;
      how.start[agent] ? void(++counts[state_.agents[agent].of_class])
                       : how.leaving.push_back(agent);
    }
    for (std::size_t i = 0; i < added.size(); ++i) {
      for (std::size_t n = 0; n < added[i] && n < spares_[i].size(); ++n, ++counts[i])
        how.start[spares_[i][n]] = true;
    }
    const Mix used = counts;
    std::vector<std::tuple<bool, std::int64_t, bool, std::uint32_t, std::uint32_t>> ranks;
    for (std::uint32_t agent = 0; agent < how.start.size(); ++agent) {
      const std::uint32_t i = state_.agents[agent].of_class;
      if (how.start[agent] || ++counts[i] > options_.choice.range.most[i]) continue;
      ranks.emplace_back(used[i] == 0, options_.choice.prices[i], agent >= present_, counts[i],
                         agent);
    }
    std::ranges::sort(ranks);
    for (const auto& rank : ranks) how.reserve.push_back(std::get<4>(rank));
    return how;
  }

  const Purchase::Options& options_;
  const Purchase& packed_;
  const std::vector<AgentClass>& classes_;
  std::size_t present_;
  // For each class, the indices of its spare agents, which a purchase can add.
  std::vector<std::vector<std::uint32_t>> spares_;
  ClusterState state_;
  Arrangement cluster_;
  EligibleAgents reach_;
  DomainLossCheck survival_;
};

}  // namespace

LikelyPurchase LikelyPurchase::of(const ClusterState& state, const Purchase::Options& options,
                                  const Purchase& packed, const SchedulerSeeds& seeds) {
  LikelyBuyer buyer(state, options, packed);
  const Mix added = buyer.new_agents_of_packing();
  const Mix spread = buyer.spread_over_domains(added);
  LikelyPurchase even = buyer.buy(spread, seeds);
  if (spread == added || even.found.price <= packed.price) return even;
  LikelyPurchase other = buyer.buy(added, seeds);
  return std::move(other.found.price < even.found.price ? other : even);
}

}  // namespace meseta::planning
