// JobBook is how long each job of a trace has waited. A job waits while any of its tasks does.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

class JobBook {
 public:
  struct Job {
    std::optional<Duration> runs;  // Without: it never ends.
    Duration waited;               // Before `since`.
    Time since;                    // When its latest wait began.
    Time launched = kTimeMax;      // The first launch since then.
    std::uint32_t waiting = 0;     // Number of tasks.
    bool withdrawn = false;
    bool split = false;     // Some of its tasks were launched while others went on waiting.
    bool requeued = false;  // It had to wait again, after a task was lost.
  };

  // Jobs are numbered in the order of these calls.
  void add(std::optional<Duration> runs) { jobs_.push_back({.runs = runs}); }

  // One task of the job begins or ceases to wait.
  void task_waits(std::uint32_t job, Time now);
  void task_launched(std::uint32_t job, Time now);
  void task_withdrawn(std::uint32_t job, Time now);

  [[nodiscard]] const std::vector<Job>& jobs() const { return jobs_; }

 private:
  std::vector<Job> jobs_;
};

}  // namespace meseta
