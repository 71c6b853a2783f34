// CallLimiter limits the rate of framework calls. It decides whether a call is served, queued or
// dropped.
//
//     receive() --+-- the queue is empty, and a permit is available --> Served
//                 +-- the queue has room --> Queued --+-- take() ----> served in order
//                 |                                   +-- forget() --> dropped, as the framework
//                 +-- otherwise --> Dropped                            resubscribed or ended
//
// Each rate limit has one queue, which is served in order of arrival at the rate of that limit (see
// rate_limiter.hpp). A call takes its permit only when it is served, so dropping queued calls does
// not delay later calls. Calls to which no limit applies are served immediately. The limiter knows
// a call only by a number that the master chooses. The master keeps the call itself until it is
// taken or dropped, and sets one alarm for the time next().
//
// A framework gets a warning when one of its calls fills the queue to the soft limit. It is not
// warned again until the queue has been empty, its calls have been dropped, or the limits have been
// set again.
//
// The owner must ensure that `now` never decreases, and must call receive() for every call of a
// framework except the first SUBSCRIBE of a session.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/limiter/call_counters.hpp"
#include "engine/limiter/call_list.hpp"
#include "engine/limiter/rate_limiter.hpp"
#include "engine/limiter/rate_limits.hpp"

namespace meseta {

class CallLimiter {
 public:
  using Caller = Slot;  // The handle that identifies a framework in this limiter.

  enum class Ruling : std::uint8_t { Served, Queued, Dropped };
  struct Answer {
    Ruling ruling = Ruling::Served;
    bool warn = false;  // True if the framework should be warned that its calls are being queued.
    // The time at which the call will be served if nothing changes, or kTimeMax if the call was
    // dropped.
    Time turn;
    std::uint32_t waiting = 0;   // The length of the queue, including this call.
    std::uint32_t capacity = 0;  // The capacity of the queue, or 0 if no rate limit applies.

    friend bool operator==(const Answer&, const Answer&) = default;
  };

  CallLimiter();  // Creates a limiter that has no limits.
  CallLimiter(const CallLimiter&) = delete;
  CallLimiter& operator=(const CallLimiter&) = delete;

  // Replaces the limits, or returns the error of validate(). Queued calls move to the queues of the
  // new limits in order of arrival, even if this exceeds a queue's capacity. Calls to which no
  // limit applies become due immediately. If a limit changes, its new interval is counted from its
  // latest permit. The first permit of a new limit is available immediately.
  [[nodiscard]] Result<void> set(const RateLimits& limits, Time now);
  // Returns true if at least one rate limit is set.
  [[nodiscard]] bool limits() const { return has_limits_; }

  // enter() adds a framework with this principal, which may be empty, and returns a handle that is
  // valid until leave(). Call forget() before leave(). A principal's counters exist as long as the
  // principal has frameworks.
  [[nodiscard]] Caller enter(const Text& principal);
  void leave(Caller caller);

  [[nodiscard]] Answer receive(Caller caller, std::uint64_t call, Time now);
  // Returns true if a call from this framework at `now` would be served without being queued.
  [[nodiscard]] bool lets_through(Caller caller, Time now) const;

  // Returns the time at which the next queued call is due, or nullopt if no call is queued.
  [[nodiscard]] std::optional<Time> next() const;

  // Removes and returns the next call that is due, or nullopt if none is due. Calls are ordered by
  // due time and then by arrival. A rate-limited queue returns at most one call for each value of
  // `now`.
  [[nodiscard]] std::optional<std::uint64_t> take(Time now);

  [[nodiscard]] std::uint32_t waiting(Caller caller) const {
    return frameworks_[caller].calls.size;
  }

  // Drops the queued calls of this framework and appends them to `calls`, in order.
  void forget(Caller caller, std::vector<std::uint64_t>& calls);

  [[nodiscard]] const CallCounters* counters(const Text& principal) const;

  // Calls `visit(principal, counters)` for each principal, in order of name.
  template <class Visit>
  void for_each(Visit visit) const {
    for (const auto& [name, principal] : principals_) visit(name, principal.counters);
  }

 private:
  struct Queue {
    // The queue's rate limit, or nullopt if the queue is unlimited.
    std::optional<RateLimiter> rate;
    std::uint32_t capacity = 0;
    // The queue length at which frameworks are warned, or 0 for no warnings.
    std::uint32_t soft_limit = 0;
    // Identifies the current backlog. It gets a new value each time the queue becomes empty.
    std::uint64_t backlog = 0;
    CallList calls;
    Time due;  // The due time of the first call.
  };
  struct Principal {
    CallCounters counters;
    std::uint32_t frameworks = 0;
    Slot queue = 0;
  };
  struct Framework {
    std::pair<const Text, Principal>* principal = nullptr;
    CallList calls;
    std::uint64_t warned_backlog =
        0;  // The queue's `backlog` value when this framework was last warned.
  };
  // The sort key of a queue: the due time and arrival number of its first call, then the queue's
  // index.
  using Turn = std::tuple<Time, std::uint64_t, Slot>;

  struct Queues {
    std::vector<Queue> all;
    std::map<Text, Slot> listed;
    Slot others = 0;  // The index of the queue for principals that are not in `listed`.

    [[nodiscard]] Slot of(const Text& principal) const;
  };

  void advance_to(Time now);
  [[nodiscard]] Framework& framework(Caller caller);
  [[nodiscard]] Answer enqueue(Caller caller, std::uint64_t call, Time due);
  [[nodiscard]] Queue make_queue(std::optional<Duration> interval,
                                 std::optional<std::uint32_t> capacity, const Queue* old,
                                 std::uint32_t soft_limit_percent);
  [[nodiscard]] Queues make_queues(const RateLimits& limits);
  [[nodiscard]] Turn turn(Slot queue) const;
  void remove(Slot slot, Time due);

  Queues queues_;
  bool has_limits_ = false;
  std::map<Text, Principal> principals_;
  Slots<Framework> frameworks_;
  WaitingCalls waiting_;
  std::set<Turn> turns_;  // The non-empty queues, in the order in which they will be served.
  std::uint64_t arrivals_ = 0;
  std::uint64_t backlogs_ = 0;
  Time last_now_;  // The most recent value of `now`, kept to check that time never decreases.
};

}  // namespace meseta
