// CallPacer is the queue of a framework's calls. It keeps them from overflowing the queue of a rate
// limit, whose rate and capacity a master does not tell.
//
//     call, call, ..., call, mark --> master --> the answer to the mark --> the next batch
//
// A master accepts a call before it serves it, but serves calls in order. So the answer to a mark
// shows that the batch before it has left the master's queue.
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
  static constexpr std::size_t kBatchMax = 100;  // Calls.

  void add(std::string call);
  // Unless the same call still waits. Timers repeat calls faster than a low rate serves them.
  void add_once(std::string call);
  // The calls to send now. `mark`: a call that the master always answers.
  [[nodiscard]] std::vector<std::string> take(const std::string& mark);
  void mark_answered() { sent_ = 0; }
  [[nodiscard]] bool empty() const { return waiting_.empty(); }

  // The subscription has ended. The pace stays for the next.
  void clear();
  // Slows down if this error of a master says that a call was dropped.
  void hear_error(std::string_view error);
  // After each call, for a queue that has no room for a call and a mark.
  [[nodiscard]] Duration pause() const { return pause_; }

 private:
  std::deque<std::string> waiting_;
  std::set<std::string> once_;  // Of those that wait.
  std::size_t sent_ = 0;        // Since the latest answer.
  std::size_t batch_ = kBatchMax;
  Duration pause_;
};

}  // namespace meseta
