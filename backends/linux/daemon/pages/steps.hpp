// Steps splits a long job into small steps, so that other work can run between them.
//
// A step may add further steps. These run next, in the order in which they were added, before all
// older steps. They thus behave like subroutines of the step that added them.
#pragma once

#include <functional>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/http_message.hpp"
#include "engine/ports/clock.hpp"

namespace meseta {

class Steps {
 public:
  // Adds a step that is run repeatedly until it returns false.
  void add(std::function<bool()> step) { added_.push_back(std::move(step)); }
  void once(std::function<void()> step) {
    add([step = std::move(step)] {
      step();
      return false;
    });
  }

  [[nodiscard]] bool done() const { return waiting_.empty() && added_.empty(); }

  // Runs the next step. It must not be called if done() is true.
  void run_next() {
    waiting_.insert(waiting_.end(), std::move_iterator(added_.rbegin()),
                    std::move_iterator(added_.rend()));
    added_.clear();
    if (!waiting_.back()()) waiting_.pop_back();
  }

  // Runs steps until `span` has elapsed or no step is left. If any step is left, at least one runs.
  void run_for(Duration span, const Clock& clock) {
    const Time end = clock.now() + span;
    while (!done()) {
      run_next();
      if (clock.now() >= end) break;
    }
  }

  // Runs steps that append to the buffer `written` for 30 microseconds, which is too short to delay
  // other calls noticeably. Then moves the buffer's contents to `part`, but only if there is enough
  // to be worth a system call, or if all steps are done.
  HttpPart write_part(const Clock& clock, std::string& written, std::string& part) {
    // The smallest number of bytes that is worth sending as a part.
    constexpr std::size_t kPartMin = 60U << 10U;
    run_for(microseconds(30), clock);
    if (written.size() < kPartMin && !done()) return HttpPart::More;
    part += written;
    written.clear();
    return done() ? HttpPart::Last : HttpPart::More;
  }

 private:
  // The steps that are waiting to run, as a stack with the next step at the back.
  std::vector<std::function<bool()>> waiting_;
  // The steps that the current step has added, in the order of addition.
  std::vector<std::function<bool()>> added_;
};

}  // namespace meseta
