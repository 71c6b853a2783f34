#include <algorithm>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/limiter/call_limiter.hpp"

namespace meseta {

namespace {

// The index of the queue for all calls to which no rate limit applies.
constexpr Slot kUnlimited = 0;

// Returns `percent` percent of `calls`. The result is rounded up, so that even a queue with a
// capacity of 1 has a soft limit.
std::uint32_t percent_of(std::uint32_t calls, std::uint32_t percent) {
  return static_cast<std::uint32_t>((std::uint64_t{calls} * percent + 99) / 100);
}

}  // namespace

Slot CallLimiter::Queues::of(const Text& principal) const {
  const auto found = listed.find(principal);
  return found == listed.end() ? others : found->second;
}

// Creates an empty queue. If it replaces the rate-limited queue `old`, it inherits the time of that
// queue's latest permit.
CallLimiter::Queue CallLimiter::make_queue(std::optional<Duration> interval,
                                           std::optional<std::uint32_t> capacity, const Queue* old,
                                           std::uint32_t soft_limit_percent) {
  Queue queue{.backlog = ++backlogs_};
  if (!interval) return queue;
  queue.rate = old != nullptr && old->rate ? old->rate : RateLimiter(*interval);
  queue.rate->set_interval(*interval);
  queue.capacity = capacity.value_or(kCapacityDefault);
  queue.soft_limit = percent_of(queue.capacity, soft_limit_percent);
  return queue;
}

CallLimiter::Queues CallLimiter::make_queues(const RateLimits& limits) {
  Queues queues;
  const auto add = [&](const std::optional<Duration>& interval,
                       const std::optional<std::uint32_t>& capacity, const Queue* old) {
    queues.all.push_back(make_queue(interval, capacity, old, limits.soft_limit_percent));
    return static_cast<Slot>(queues.all.size() - 1);
  };
  add(std::nullopt, std::nullopt, nullptr);
  if (limits.aggregate_default_interval) {
    const Queue* old = queues_.others == kUnlimited ? nullptr : &queues_.all[queues_.others];
    queues.others = add(limits.aggregate_default_interval, limits.aggregate_default_capacity, old);
  }
  for (const RateLimit& limit : limits.limits) {
    const auto known = queues_.listed.find(limit.principal);
    const Queue* old = known == queues_.listed.end() ? nullptr : &queues_.all[known->second];
    queues.listed[limit.principal] =
        limit.interval ? add(limit.interval, limit.capacity, old) : kUnlimited;
  }
  return queues;
}

Result<void> CallLimiter::set(const RateLimits& limits, Time now) {
  TRY(validate(limits));
  advance_to(now);

  std::vector<std::pair<std::uint64_t, Slot>> in_order;
  in_order.reserve(waiting_.size());
  for (const Queue& queue : queues_.all) {
    for (Slot slot = queue.calls.first; slot != kNoSlot; slot = waiting_[slot].in_queue.next) {
      in_order.emplace_back(waiting_[slot].arrival, slot);
    }
  }
  std::sort(in_order.begin(), in_order.end());

  queues_ = make_queues(limits);
  has_limits_ = std::any_of(queues_.all.begin(), queues_.all.end(),
                            [](const Queue& queue) { return queue.rate.has_value(); });
  for (auto& [name, principal] : principals_) principal.queue = queues_.of(name);
  for (const auto& [arrival, slot] : in_order) {
    WaitingCall& call = waiting_[slot];
    call.queue = frameworks_[call.caller].principal->second.queue;
    queues_.all[call.queue].calls.append(waiting_, slot, &WaitingCall::in_queue);
  }
  turns_.clear();
  for (Slot number = 0; number < queues_.all.size(); ++number) {
    Queue& queue = queues_.all[number];
    if (queue.calls.size == 0) continue;
    queue.due = queue.rate ? queue.rate->earliest(now) : now;
    turns_.insert(turn(number));
  }
  return {};
}

}  // namespace meseta
