#include "engine/limiter/call_limiter.hpp"

#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

CallLimiter::CallLimiter() { queues_ = make_queues({}); }

void CallLimiter::advance_to(Time now) {
  CHECK(last_now_ <= now);
  last_now_ = now;
}

CallLimiter::Framework& CallLimiter::framework(Caller caller) {
  Framework& framework = frameworks_[caller];
  CHECK(framework.principal != nullptr);
  return framework;
}

CallLimiter::Caller CallLimiter::enter(const Text& principal) {
  const auto [place, fresh] = principals_.try_emplace(principal);
  if (fresh) place->second.queue = queues_.of(principal);
  ++place->second.frameworks;
  return frameworks_.make({.principal = &*place});
}

void CallLimiter::leave(Caller caller) {
  const Framework& left = framework(caller);
  CHECK(left.calls.size == 0);
  if (--left.principal->second.frameworks == 0) {
    principals_.erase(principals_.find(left.principal->first));
  }
  frameworks_.release(caller);
}

CallLimiter::Answer CallLimiter::receive(Caller caller, std::uint64_t call, Time now) {
  advance_to(now);
  Principal& principal = framework(caller).principal->second;
  Queue& queue = queues_.all[principal.queue];
  ++principal.counters.received;

  const Time due = queue.rate ? queue.rate->earliest(now) : now;
  if (queue.calls.size == 0 && due <= now) {
    if (queue.rate) queue.rate->acquire(now);
    ++principal.counters.processed;
    return {.ruling = Ruling::Served, .turn = now, .capacity = queue.capacity};
  }
  if (queue.rate && queue.calls.size >= queue.capacity) {
    ++principal.counters.dropped;
    return {.ruling = Ruling::Dropped,
            .turn = kTimeMax,
            .waiting = queue.calls.size,
            .capacity = queue.capacity};
  }
  ++principal.counters.queued;
  return enqueue(caller, call, due);
}

bool CallLimiter::lets_through(Caller caller, Time now) const {
  const Queue& queue = queues_.all[frameworks_[caller].principal->second.queue];
  return queue.calls.size == 0 && (!queue.rate || queue.rate->earliest(now) <= now);
}

// Appends a call to its principal's queue. If that queue is empty, `due` becomes the call's due
// time.
CallLimiter::Answer CallLimiter::enqueue(Caller caller, std::uint64_t call, Time due) {
  Framework& from = framework(caller);
  const Slot number = from.principal->second.queue;
  Queue& queue = queues_.all[number];
  const Slot slot =
      waiting_.make({.call = call, .arrival = ++arrivals_, .queue = number, .caller = caller});
  queue.calls.append(waiting_, slot, &WaitingCall::in_queue);
  from.calls.append(waiting_, slot, &WaitingCall::of_caller);
  if (queue.calls.size == 1) {
    queue.due = due;
    turns_.insert(turn(number));
  }
  Answer answer{.ruling = Ruling::Queued,
                .turn = queue.due,
                .waiting = queue.calls.size,
                .capacity = queue.capacity};
  if (queue.rate) answer.turn = queue.due + queue.rate->interval() * (queue.calls.size - 1);
  if (queue.soft_limit > 0 && queue.calls.size >= queue.soft_limit &&
      from.warned_backlog != queue.backlog) {
    from.warned_backlog = queue.backlog;
    answer.warn = true;
  }
  return answer;
}

std::optional<Time> CallLimiter::next() const {
  if (turns_.empty()) return std::nullopt;
  return std::get<Time>(*turns_.begin());
}

std::optional<std::uint64_t> CallLimiter::take(Time now) {
  advance_to(now);
  if (turns_.empty() || std::get<Time>(*turns_.begin()) > now) return std::nullopt;
  Queue& queue = queues_.all[std::get<Slot>(*turns_.begin())];
  const Slot slot = queue.calls.first;
  const WaitingCall& taken = waiting_[slot];
  const std::uint64_t call = taken.call;
  CallCounters& counters = frameworks_[taken.caller].principal->second.counters;
  --counters.queued;
  ++counters.processed;
  if (queue.rate) queue.rate->acquire(now);
  remove(slot, queue.rate ? queue.rate->earliest(now) : queue.due);
  return call;
}

void CallLimiter::forget(Caller caller, std::vector<std::uint64_t>& calls) {
  Framework& forgotten = framework(caller);
  CallCounters& counters = forgotten.principal->second.counters;
  counters.forgotten += forgotten.calls.size;
  counters.queued -= forgotten.calls.size;
  while (forgotten.calls.size > 0) {
    const Slot slot = forgotten.calls.first;
    calls.push_back(waiting_[slot].call);
    remove(slot, queues_.all[waiting_[slot].queue].due);
  }
  forgotten.warned_backlog = 0;
}

const CallCounters* CallLimiter::counters(const Text& principal) const {
  const auto found = principals_.find(principal);
  return found == principals_.end() ? nullptr : &found->second.counters;
}

CallLimiter::Turn CallLimiter::turn(Slot queue) const {
  const Queue& of = queues_.all[queue];
  return {of.due, waiting_[of.calls.first].arrival, queue};
}

// Removes a call from its queue and from its framework's list. `due` becomes the due time of the
// next call in that queue. The queue's node in turns_ is reused, to avoid a memory allocation for
// each call.
void CallLimiter::remove(Slot slot, Time due) {
  const WaitingCall& gone = waiting_[slot];
  const Slot number = gone.queue;
  Queue& queue = queues_.all[number];
  auto place = turns_.extract(turn(number));
  queue.calls.remove(waiting_, slot, &WaitingCall::in_queue);
  frameworks_[gone.caller].calls.remove(waiting_, slot, &WaitingCall::of_caller);
  waiting_.release(slot);
  if (queue.calls.size == 0) {
    queue.backlog = ++backlogs_;
    return;
  }
  queue.due = due;
  place.value() = turn(number);
  turns_.insert(std::move(place));
}

}  // namespace meseta
