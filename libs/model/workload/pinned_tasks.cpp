// This file has the part of Runner that launches pinned tasks. See Pinning.
#include <algorithm>
#include <utility>

#include "engine/demand/copy.hpp"
#include "model/workload/runner.hpp"

namespace meseta {

void Runner::settle_pinning(Calls& calls) {
  if (!pinning_->begun()) {
    std::vector<Pinning::Task> pinned;
    for (std::uint32_t task = 0; task < tasks_.size(); ++task) {
      if (!is_waiting(task) || load_->agent(task).empty()) continue;
      pinned.push_back({task, tasks_[task].demand, load_->agent(task)});
    }
    pinning_->begin(std::move(pinned), now_);
  }
  if (!pinning_->look(now_, calls.subscribed())) {
    RoleDemand all_offers{.role = pinning_->role()};
    pinning_.reset();
    // Call settle() first, so that an idle runner suppresses offers before it asks for ordinary
    // offers again.
    settle(calls);
    if (!requests_) calls.request(std::move(all_offers));
    return;
  }
  if (auto demand = pinning_->take()) calls.request(*std::move(demand));
  const Time next = std::min({load_->next(), next_poll_, pinning_->next_look()});
  if (std::exchange(armed_, next) != next) calls.wake(next);
  census_.busy(options_.framework, !load_->exhausted() || waiting_ > 0 || live_ > 0);
}

void Runner::place_pinned(std::span<const Offer> offers, Calls& calls) {
  Decline decline{.refuse = Duration{}};
  for (const Offer& offer : offers) {
    Accept accept = launch_on({offer.id}, {}, Duration{});
    Resources left = offer.resources;
    for (const Pinning::Task& task : pinning_->answer(offer.shape)) {
      if (!is_waiting(task.number)) continue;
      std::optional<Resources> copy = copy_of(pinning_->shape_of(task.demand), left, 0);
      if (!copy) continue;
      left -= *copy;
      if (requests_ && !queues_[task.demand].never_fits) requests_->withdrawn(task.demand);
      const Ref<Resources>& usual = placer_.resources(task.demand);
      launch(task.number, offer, {0, *copy == *usual ? usual : make_ref(*std::move(copy))}, accept);
    }
    if (left == offer.resources) {
      decline.offers.push_back(offer.id);
      pinning_->outdate();
    } else {
      calls.accept(std::move(accept));
    }
  }
  if (!decline.offers.empty()) calls.decline(std::move(decline));
}

}  // namespace meseta
