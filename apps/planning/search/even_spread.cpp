#include "planning/search/even_spread.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <string>
#include <tuple>

#include "model/components/workloads.hpp"

namespace meseta::planning {

EvenSpread::EvenSpread(const Offers& offers)
    : offers_(offers), columns_(offers.choice_by_class.prices.size()) {
  std::map<std::string, std::uint32_t> known;
  for (std::uint32_t i = 0; i < offers.columns.size(); ++i) {
    if (offers.choice.range.most[i] > offers.columns[i].count)
      columns_[offers.origin[i]].push_back(i);
    const std::string name = offers.domains.of_class.empty() ? "" : offers.domains.of_class[i];
    groups_.push_back(known.try_emplace(name, i).first->second);
    if (i >= columns_.size()) continue;
    const Quantities amounts = agent_info(offers.columns[i]).resources.scalars();
    const auto amount = [&](KnownName of) { return static_cast<double>(amounts.get(of).milli); };
    capacities_.push_back(
        {amount(KnownName::Cpus), amount(KnownName::Mem), amount(KnownName::Gpus)});
  }
}

std::vector<EvenSpread::Capacity> EvenSpread::shares_in(const Mix& totals) const {
  std::vector<Capacity> shares = capacities_;
  for (std::size_t resource = 0; resource < Capacity().size(); ++resource) {
    double total = 0;
    for (std::size_t i = 0; i < totals.size(); ++i) total += totals[i] * capacities_[i][resource];
    for (Capacity& share : shares) share[resource] /= std::max(total, 1.0);
  }
  return shares;
}

std::vector<double> EvenSpread::agent_sizes(const Mix& placed) const {
  const std::vector<Capacity> shares = shares_in(offers_.totals_of(placed));
  std::vector<double> sizes;
  for (const std::uint32_t of_class : offers_.origin)
    sizes.push_back(std::accumulate(shares[of_class].begin(), shares[of_class].end(), 0.0));
  return sizes;
}

std::optional<Mix> EvenSpread::place(const Mix& totals) const {
  const std::vector<Capacity> shares = shares_in(totals);
  Mix placed(offers_.columns.size());
  std::vector<Capacity> of_group(placed.size());
  // `of_site` and `free` have one extra entry at the end, which stands for all agents without a
  // site.
  std::vector<Capacity> of_site(offers_.sites.size() + 1);
  Mix free(of_site.size(), UINT32_MAX);
  for (std::size_t s = 0; s < offers_.sites.size(); ++s)
    free[s] = offers_.sites[s].free.value_or(UINT32_MAX);
  const auto site_of = [&](std::size_t i) {
    return std::min<std::size_t>(offers_.site[i], offers_.sites.size());
  };
  const auto add = [&](std::size_t i, std::uint32_t count) {
    placed[i] += count;
    for (std::size_t resource = 0; resource < Capacity().size(); ++resource) {
      of_group[groups_[i]][resource] += count * shares[offers_.origin[i]][resource];
      of_site[site_of(i)][resource] += count * shares[offers_.origin[i]][resource];
    }
  };
  std::vector<std::size_t> order(totals.size());
  std::iota(order.begin(), order.end(), 0);
  for (const std::size_t i : order) add(i, std::min(totals[i], offers_.columns[i].count));

  // Place the classes with the fewest possible sites first. Among equal classes, place small agents
  // last, so that they even out the remaining differences.
  std::ranges::stable_sort(order, {}, [&](std::size_t i) {
    return std::pair(columns_[i].size(), -std::ranges::max(shares[i]));
  });
  for (const std::size_t of_class : order) {
    const Capacity& share = shares[of_class];
    const auto crowding = [&](const Capacity& present) {
      return std::inner_product(share.begin(), share.end(), present.begin(), 0.0);
    };
    // A site without free places ranks last. Among equally loaded sites, the site with the most
    // free places ranks first.
    const auto rank = [&](std::uint32_t i) {
      return std::tuple(free[site_of(i)] == 0, crowding(of_group[groups_[i]]),
                        crowding(of_site[site_of(i)]), ~free[site_of(i)]);
    };
    for (std::uint32_t count = placed[of_class]; count < totals[of_class]; ++count) {
      const auto best = std::ranges::min_element(columns_[of_class], {}, rank);
      if (best == columns_[of_class].end() || free[site_of(*best)] == 0) return std::nullopt;
      --free[site_of(*best)];
      add(*best, 1);
    }
  }
  return placed;
}

}  // namespace meseta::planning
