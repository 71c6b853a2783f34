#include "planning/questions/free_tree.hpp"

#include <algorithm>
#include <bit>
#include <functional>

namespace meseta::planning {

FreeTree::Amounts FreeTree::amounts_of(const Resources& free) {
  const std::int64_t gpus = free.gpus().milli;
  std::uint32_t best = 0;
  if (gpus > 0) {
    const Cards cards = free.cards();
    for (std::uint32_t i = 0, end = cards.end(); i < end; ++i) best = std::max(best, cards.get(i));
  }
  return {free.cpus().milli, free.mem().milli, free.disk().milli, gpus, best};
}

FreeTree::Amounts FreeTree::amounts_of(const DemandShape& needs) {
  const Resources& all = needs.resources;
  const std::int64_t gpus = all.gpus().milli;
  return {all.cpus().milli, all.mem().milli, all.disk().milli, gpus,
          needs.cards == 0 ? 0 : gpus / needs.cards};
}

FreeTree::FreeTree(std::size_t places)
    : places_(places), leaves_(std::bit_ceil(places)), nodes_(2 * leaves_, kClosed) {}

void FreeTree::set(std::size_t place, const Amounts& amounts) {
  std::size_t node = leaves_ + place;
  nodes_[node] = amounts;
  while ((node /= 2) > 0) {
    Amounts larger{};
    for (std::size_t i = 0; i < larger.size(); ++i) {
      larger[i] = std::max(nodes_[2 * node][i], nodes_[2 * node + 1][i]);
    }
    if (larger == nodes_[node]) return;
    nodes_[node] = larger;
  }
}

std::size_t FreeTree::first_with(const Amounts& needs, std::size_t from) const {
  if (from >= places_) return places_;
  for (std::size_t node = leaves_ + from;;) {
    if (std::equal(needs.begin(), needs.end(), nodes_[node].begin(), std::less_equal<>())) {
      if (node >= leaves_) return node - leaves_;
      node *= 2;
      continue;
    }
    // Skip this subtree, and continue with the largest subtree that starts directly to its right.
    ++node;
    node >>= static_cast<unsigned>(std::countr_zero(node));
    if (node == 1) return places_;
  }
}

}  // namespace meseta::planning
