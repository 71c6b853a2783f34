#include "engine/allocator/allocator.hpp"

#include <algorithm>
#include <utility>

#include "engine/allocator/state.hpp"

namespace meseta {

Allocator::State::State(AllocatorOptions given)
    : options(std::move(given)),
      policy(options.policy_maker.get()),
      order(*make_client_order(options.policy_maker ? "drf" : options.policy.view(),
                               {.weights = options.weights,
                                .excluded_names = options.excluded_names,
                                .seed = options.seed,
                                .ranks = &policy})),
      volumes(*order),
      candidates(options.interval, options.batch),
      exclusions({options.filter_gpu_resources, options.region}, &policy),
      maintenance(options.batch) {
  exclusions.set_whitelist(options.whitelist);
  Quantity least = options.smallest_offers.empty() ? Quantity{1} : kQuantityMax;
  for (const Quantities& smallest : options.smallest_offers) {
    const Quantity cpus = std::max(smallest.get(KnownName::Cpus), Quantity{1});
    if (Quantities{{KnownName::Cpus, cpus}}.contains(smallest)) least = std::min(least, cpus);
  }
  cpus_enough.add(Resource::of(KnownName::Cpus, least));
}

Allocator::Allocator(AllocatorOptions options) {
  CHECK(options.interval > Duration{} && options.interval <= hours(1));
  CHECK(!options.batch || (Duration{} <= *options.batch && *options.batch <= kAllocationBatchMax));
  state_ = std::make_unique<State>(std::move(options));
  CHECK(configure(state_->quotas, state_->options.quotas, {.forced = true}).has_value());
  state_->find_lenders();
  CHECK(validate_teams(state_->options.teams).has_value());
  state_->teams.set(state_->options.teams);
}

void Allocator::set_weight(const Text& role, std::int64_t weight_milli) {
  state_->order->set_weight(role, weight_milli);
}

std::optional<Time> Allocator::next_run(Time now) const {
  const State& state = *state_;
  if (state.paused) return std::nullopt;
  std::optional<Time> next = state.maintenance.next();
  if (next) next = std::max(*next, now);
  if (state.active_clients.empty()) return next;
  if (state.policy.withheld()) return now;
  if (!state.demands.due.empty() && !state.candidates.none_idle()) return now;
  const auto offers = state.candidates.next(now, state.filters.next_end());
  return next && offers ? std::min(next, offers) : next ? next : offers;
}

void Allocator::pause() { state_->paused = true; }

void Allocator::resume() { state_->paused = false; }

}  // namespace meseta
