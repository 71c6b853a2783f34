// Steps are the parts of a long job, so that other work can run between them.
//
// A step may add steps. These run next, in the order of adding, before all older ones. So they are
// parts of the step that has added them, as a called function is a part of its caller.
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
  // Runs the step again and again until it returns false.
  void add(std::function<bool()> step) { added_.push_back(std::move(step)); }
  void once(std::function<void()> step) {
    add([step = std::move(step)] {
      step();
      return false;
    });
  }

  [[nodiscard]] bool done() const { return waiting_.empty() && added_.empty(); }

  // Runs the next step. There must be one.
  void run_next() {
    waiting_.insert(waiting_.end(), std::move_iterator(added_.rbegin()),
                    std::move_iterator(added_.rend()));
    added_.clear();
    if (!waiting_.back()()) waiting_.pop_back();
  }

  // Runs steps, at least one if there is any, until `span` is over.
  void run_for(Duration span, const Clock& clock) {
    const Time end = clock.now() + span;
    while (!done()) {
      run_next();
      if (clock.now() >= end) break;
    }
  }

  // For steps that append to `written`: runs them for so short a time that it delays no call
  // noticeably. Moves what they have written to `part` when that is worth a system call, or all.
  HttpPart write_part(const Clock& clock, std::string& written, std::string& part) {
    constexpr std::size_t kPartMin = 60U << 10U;  // Bytes.
    run_for(microseconds(30), clock);
    if (written.size() < kPartMin && !done()) return HttpPart::More;
    part += written;
    written.clear();
    return done() ? HttpPart::Last : HttpPart::More;
  }

 private:
  std::vector<std::function<bool()>> waiting_;  // The next one last.
  std::vector<std::function<bool()>> added_;    // By the present step, in order.
};

}  // namespace meseta
