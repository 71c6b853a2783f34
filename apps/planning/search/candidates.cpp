#include "planning/search/candidates.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <tuple>

namespace meseta::planning {

namespace {

Covering::Row row_of_supply(const Supply& supply, const Candidates& candidates) {
  Covering::Row row{std::vector<double>(candidates.columns.size()), supply.needs};
  double smallest = supply.needs;
  double largest_fixed = 0;
  for (std::size_t agent = 0; agent < supply.per_agent.size(); ++agent) {
    const double gives = supply.per_agent[agent];
    if (gives == 0) continue;
    smallest = std::min(smallest, gives);
    if (const std::uint32_t column = candidates.column_of[agent]; column != kNowhere) {
      row.coefficients[column] = std::max(row.coefficients[column], gives);
    } else if (candidates.fixed[agent]) {
      row.needs -= gives;
      largest_fixed = std::max(largest_fixed, gives);
    }
  }
  if (supply.survives_domain_loss) row.needs += std::max(smallest, largest_fixed);
  if (row.needs <= 0 || row.needs > 1e15) return row;
  // Whole agents can only supply a multiple of the greatest common divisor of their amounts, so the
  // requirement can be rounded up to such a multiple.
  std::int64_t unit = 0;
  for (double& gives : row.coefficients) {
    gives = std::min(gives, row.needs);
    unit = std::gcd(unit, static_cast<std::int64_t>(gives));
  }
  if (unit > 0)
    row.needs = std::ceil(row.needs / static_cast<double>(unit)) * static_cast<double>(unit);
  return row;
}

// Returns true if every mix that satisfies the constraint `strong` also satisfies `weak`.
bool row_implies(const Covering::Row& strong, const Covering::Row& weak) {
  return std::ranges::equal(strong.coefficients, weak.coefficients,
                            [&](double a, double b) { return a * weak.needs <= b * strong.needs; });
}

}  // namespace

Candidates::Candidates(const Arrangement& cluster, const EligibleAgents& reach,
                       const DomainLossCheck& survival, const Options& options)
    : fixed(options.fixed),
      optional(options.optional),
      column_of(fixed.size(), kNowhere),
      supplies(supplies_of(cluster, reach, survival, options.unplaced_max)) {
  const ClusterState& state = cluster.state();
  std::vector<std::vector<std::uint32_t>> groups(fixed.size());
  for (std::uint32_t group = 0; group < reach.groups.size(); ++group) {
    for (const std::uint32_t agent : reach.groups[group].agents) groups[agent].push_back(group);
  }
  std::map<std::tuple<std::uint32_t, bool, std::vector<std::uint32_t>>, std::uint32_t> known;
  for (const std::uint32_t agent : optional) {
    const ClusterState::Host& host = state.agents[agent];
    const auto [found, added] = known.try_emplace({options.column_per_agent ? agent : host.of_class,
                                                   host.overcommitted, std::move(groups[agent])},
                                                  static_cast<std::uint32_t>(columns.size()));
    if (added) {
      columns.emplace_back();
      covering.prices.push_back(options.prices[host.of_class]);
    }
    column_of[agent] = found->second;
    columns[found->second].push_back(agent);
  }
  covering.range = {Mix(columns.size()), mix_of(Selection(fixed.size(), true))};
  std::erase_if(supplies,
                [&](const Supply& supply) { return supply.surplus(fixed, survival) >= 0; });
  for (const Supply& supply : supplies) {
    Covering::Row row = row_of_supply(supply, *this);
    const auto implies_it = [&](const Covering::Row& other) { return row_implies(other, row); };
    if (row.needs <= 0 || std::ranges::any_of(covering.rows, implies_it)) continue;
    std::erase_if(covering.rows,
                  [&](const Covering::Row& other) { return row_implies(row, other); });
    covering.rows.push_back(std::move(row));
  }
}

Selection Candidates::selection_of(const Mix& mix) const {
  Selection chosen = fixed;
  for (std::size_t j = 0; j < columns.size(); ++j) {
    for (std::size_t i = 0; i < mix[j] && i < columns[j].size(); ++i) chosen[columns[j][i]] = true;
  }
  return chosen;
}

Mix Candidates::mix_of(const Selection& chosen) const {
  Mix mix(columns.size());
  for (const std::uint32_t agent : optional) mix[column_of[agent]] += chosen[agent] ? 1U : 0U;
  return mix;
}

}  // namespace meseta::planning
