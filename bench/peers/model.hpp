// Model is the bare cluster that every simulator of the comparison runs.
//
// Each machine runs one task at a time, and tasks start in the order of their arrival. The model
// keeps the counts. The simulator keeps the time: it calls arrive() and end() when they are due.
// Times are nanoseconds. The header needs nothing of Meseta, as the peers' programs include it.
#pragma once

#include <unistd.h>

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "bench/peers/program.hpp"

namespace meseta::bench {

// A task file is an array of these, in the order of arrival.
struct TaskTimes {
  std::int64_t arrival;
  std::int64_t duration;
};

// Reads a task file in blocks, so that the tasks do not count as memory of the simulator.
class TaskReader {
 public:
  explicit TaskReader(int file) : file_(file) { fill(); }

  [[nodiscard]] bool done() const { return size_ == 0; }
  [[nodiscard]] const TaskTimes& front() const { return block_[head_]; }
  void pop() {
    if (++head_ == size_) fill();
  }

 private:
  void fill() {
    const ssize_t bytes = pread(file_, block_.data(), sizeof(block_), offset_);
    if (bytes < 0 || bytes % sizeof(TaskTimes) != 0) fail("reading tasks: expected a task file");
    offset_ += bytes;
    size_ = bytes / sizeof(TaskTimes);
    head_ = 0;
  }

  int file_;
  off_t offset_ = 0;
  std::size_t head_ = 0;
  std::size_t size_ = 0;
  std::array<TaskTimes, 4096> block_{};
};

class Model {
 public:
  Model(int file, std::uint32_t machines) : arrivals_(file), starts_(file) {
    if (arrivals_.done()) fail("reading tasks: the file is empty");
    for (std::uint32_t machine = machines; machine > 0; --machine) idle_.push_back(machine - 1);
  }

  [[nodiscard]] std::optional<std::int64_t> next_arrival() const {
    return arrivals_.done() ? std::nullopt : std::optional(arrivals_.front().arrival);
  }

  // Submits all tasks of next_arrival(). Calls start(machine, duration) for each that can start.
  template <class Start>
  void arrive(Start start) {
    ++totals_.events;
    const std::int64_t now = arrivals_.front().arrival;
    for (; next_arrival() == now; arrivals_.pop()) ++submitted_;
    for (; started_ < submitted_ && !idle_.empty(); idle_.pop_back()) {
      start(idle_.back(), start_next(now));
    }
  }

  // Ends the task of a machine. Returns the duration of its next task, if one is waiting.
  std::optional<std::int64_t> end(std::uint32_t machine, std::int64_t now) {
    ++totals_.events;
    ++totals_.tasks;
    totals_.makespan = now;
    if (started_ < submitted_) return start_next(now);
    idle_.push_back(machine);
    return std::nullopt;
  }

  [[nodiscard]] bool done() const { return arrivals_.done() && totals_.tasks == submitted_; }
  [[nodiscard]] const Totals& totals() const { return totals_; }

 private:
  std::int64_t start_next(std::int64_t now) {
    const TaskTimes task = starts_.front();
    starts_.pop();
    ++started_;
    totals_.wait += static_cast<double>(now - task.arrival);
    return task.duration;
  }

  TaskReader arrivals_;
  TaskReader starts_;  // The tasks between the two readers are waiting.
  std::uint64_t submitted_ = 0;
  std::uint64_t started_ = 0;
  std::vector<std::uint32_t> idle_;
  Totals totals_;
};

}  // namespace meseta::bench
