// CallPacer queues the calls of a framework and sends them in batches, so that they do not overflow
// the queue of the master's rate limiter. The master does not announce the rate or the capacity of
// that queue.
//
//     call, call, ..., call, mark --> master --> the answer to the mark --> the next batch
//
// A mark is a call that the master always answers. The master accepts a call before it processes
// the call, but it processes calls in order. So the answer to a mark shows that the batch before
// the mark has left the master's queue.
#pragma once

#include <cstddef>
#include <deque>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

class CallPacer {
 public:
  static constexpr std::size_t kBatchMax = 100;  // The maximum number of calls in a batch.

  void add(std::string call);
  // Adds the call unless an identical call is still waiting. With a low rate limit, timers would
  // otherwise repeat calls faster than the master processes them.
  void add_once(std::string call);
  // Removes and returns the calls that may be sent now. If they complete a batch, appends `mark`,
  // which must be a call that the master always answers.
  [[nodiscard]] std::vector<std::string> take(const std::string& mark);
  void mark_answered() { sent_ = 0; }
  [[nodiscard]] bool empty() const { return waiting_.empty(); }

  // Drops all waiting calls when a subscription has ended. The batch size and the pause are kept
  // for the next subscription.
  void clear();
  // Slows down the sending if this error from the master says that the rate limiter has dropped a
  // call.
  void on_error(std::string_view error);
  // Returns the time to wait after each call. It is zero unless the master's queue is too small to
  // hold both a call and a mark.
  [[nodiscard]] Duration pause() const { return pause_; }

 private:
  std::deque<std::string> waiting_;
  std::set<std::string> once_;  // The waiting calls that were added with add_once().
  std::size_t sent_ = 0;        // The number of calls sent since the latest mark was answered.
  std::size_t batch_ = kBatchMax;
  Duration pause_;
};

}  // namespace meseta
