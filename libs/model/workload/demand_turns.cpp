#include "model/workload/demand_turns.hpp"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <numeric>

namespace meseta {

namespace {

using Amounts = Placer::Amounts;

// Partitions the demands in [begin, end) so that the `half` smallest come first. They are compared
// by resource number `by`, or by the next resource if all of them need the same amount of that one.
void halve(const std::vector<Amounts>& needs, std::size_t by, std::size_t half,
           std::vector<std::uint32_t>::iterator begin, std::vector<std::uint32_t>::iterator end) {
  for (std::size_t tried = 0; tried < Amounts{}.size(); ++tried) {
    const std::size_t amount = (by + tried) % Amounts{}.size();
    const auto less = [&](std::uint32_t a, std::uint32_t b) {
      return needs[a][amount] != needs[b][amount] ? needs[a][amount] < needs[b][amount] : a < b;
    };
    const auto [least, most] = std::minmax_element(begin, end, less);
    if (needs[*least][amount] == needs[*most][amount]) continue;
    return std::nth_element(begin, begin + static_cast<std::ptrdiff_t>(half), end, less);
  }
}

}  // namespace

DemandTurns::DemandTurns(const std::vector<Demand>& demands)
    : demand_at_(demands.size()), leaf_of_(demands.size()) {
  std::vector<Amounts> needs;
  needs.reserve(demands.size());
  for (const Demand& demand : demands) needs.push_back(Placer::amounts_of(demand));

  const std::size_t leaves = std::bit_ceil(std::max<std::size_t>(demands.size(), 1));
  std::iota(demand_at_.begin(), demand_at_.end(), 0U);
  std::size_t by = 0;
  for (std::size_t width = leaves; width > 1; width /= 2, ++by) {
    for (std::size_t at = 0; at + width / 2 < demands.size(); at += width) {
      const auto begin = demand_at_.begin() + static_cast<std::ptrdiff_t>(at);
      const std::size_t count = std::min(width, demands.size() - at);
      halve(needs, by, width / 2, begin, begin + static_cast<std::ptrdiff_t>(count));
    }
  }

  Amounts none;
  none.fill(INT64_MAX);
  nodes_.resize(2 * leaves, {.first = {}, .least = none});
  for (std::size_t i = 0; i < demands.size(); ++i) {
    leaf_of_[demand_at_[i]] = static_cast<std::uint32_t>(leaves + i);
    nodes_[leaves + i].least = needs[demand_at_[i]];
  }
  for (std::size_t node = leaves - 1; node > 0; --node) {
    for (std::size_t i = 0; i < none.size(); ++i) {
      nodes_[node].least[i] = std::min(nodes_[2 * node].least[i], nodes_[2 * node + 1].least[i]);
    }
  }
}

void DemandTurns::set(std::uint32_t demand, std::optional<Turn> first) {
  std::uint32_t node = leaf_of_[demand];
  nodes_[node].first = first.value_or(Turn{});
  for (node /= 2; node > 0; node /= 2) {
    const Turn earliest = std::min(nodes_[2 * node].first, nodes_[2 * node + 1].first);
    if (nodes_[node].first == earliest) return;
    nodes_[node].first = earliest;
  }
}

void DemandTurns::begin() {
  steps_.clear();
  push(1, 0);
}

void DemandTurns::push(std::uint32_t node, std::uint32_t offer) {
  if (nodes_[node].first == Turn{}) return;
  steps_.push_back({nodes_[node].first, node, offer});
  std::push_heap(steps_.begin(), steps_.end());
}

std::optional<std::uint32_t> DemandTurns::next(const Placer& placer) {
  const auto leaves = static_cast<std::uint32_t>(nodes_.size() / 2);
  while (!steps_.empty()) {
    std::pop_heap(steps_.begin(), steps_.end());
    const Step step = steps_.back();
    steps_.pop_back();
    if (step.node >= leaves) return demand_at_[step.node - leaves];
    const std::uint32_t offer = placer.first_with(nodes_[step.node].least, step.offer);
    if (offer == placer.offers()) continue;
    push(2 * step.node, offer);
    push(2 * step.node + 1, offer);
  }
  return std::nullopt;
}

}  // namespace meseta
