#include "planning/search/mix_queue.hpp"

#include <algorithm>
#include <cmath>

namespace meseta::planning {

namespace {

constexpr std::size_t kQueuedCountsMax = 5'000'000;

}  // namespace

MixQueue::MixQueue(const Covering& covering, Effort& effort)
    : covering_(covering), effort_(effort) {
  push(0, {covering.range});
  refine();
}

Int128 MixQueue::bound() const {
  return branches_.empty() ? discarded_bound_
                           : std::min(discarded_bound_, branches_.begin()->first.first);
}

void MixQueue::push(Int128 bound, Branch branch) {
  const std::size_t size = covering_.prices.size() + 32;
  effort_.spend(size);
  bound = std::max(bound, covering_.price_of(branch.range.least));
  branches_.emplace(std::pair(bound, -++pushed_), std::move(branch));
  if (branches_.size() * size <= kQueuedCountsMax) return;
  discarded_bound_ =
      std::min(discarded_bound_, branches_.extract(std::prev(branches_.end())).key().first);
}

void MixQueue::refine() {
  auto node = branches_.extract(branches_.begin());
  MixRange& range = node.mapped().range;
  if (covering_.unmet_by(range.most) != nullptr) return;
  const Covering::Relaxed relaxed = covering_.relax(range, effort_);
  const Int128 bound = std::max(node.key().first, relaxed.bound);
  Mix rounded;
  std::optional<std::size_t> split;
  double widest = 0;
  for (std::size_t j = 0; j < relaxed.mix.size(); ++j) {
    rounded.push_back(static_cast<std::uint32_t>(std::llround(relaxed.mix[j])));
    const double part = std::abs(relaxed.mix[j] - rounded[j]);
    const double width = part * static_cast<double>(covering_.prices[j] + 1);
    if (part < 1e-6 || width <= widest) continue;
    widest = width;
    split = j;
  }
  if (!split) return push(bound, {std::move(range), std::move(rounded)});
  MixRange lower = range;
  lower.most[*split] = static_cast<std::uint32_t>(relaxed.mix[*split]);
  range.least[*split] = lower.most[*split] + 1;
  push(bound, {std::move(lower)});
  push(bound, {std::move(range)});
}

std::optional<Mix> MixQueue::front(Int128 ceiling) {
  while (!branches_.empty() && branches_.begin()->first.first < ceiling && !effort_.spent()) {
    std::optional<Mix> mix = branches_.begin()->second.cheapest;
    if (!mix) {
      refine();
    } else if (covering_.price_of(*mix) >= ceiling) {
      drop({*mix, covering_.range.most});
    } else {
      return mix;
    }
  }
  return std::nullopt;
}

void MixQueue::drop(const MixRange& range) {
  auto node = branches_.extract(branches_.begin());
  MixRange& rest = node.mapped().range;
  for (std::size_t j = 0; j < rest.least.size(); ++j) {
    if (rest.least[j] < range.least[j]) {
      MixRange below = rest;
      below.most[j] = range.least[j] - 1;
      rest.least[j] = range.least[j];
      push(node.key().first, {std::move(below)});
    }
    if (rest.most[j] > range.most[j]) {
      MixRange above = rest;
      above.least[j] = range.most[j] + 1;
      rest.most[j] = range.most[j];
      push(node.key().first, {std::move(above)});
    }
  }
}

}  // namespace meseta::planning
