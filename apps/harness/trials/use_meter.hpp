// UseMeter measures the CPU time and memory that this thread and all descendants of this process
// use, and how long they wait for a CPU.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "planning/run/stopwatch.hpp"

namespace meseta::harness {

struct TrialUse {
  Duration span;  // The real time since the previous measurement.
  Duration ran;   // The CPU time that all threads together have used during `span`.
  // The time spent waiting for a CPU during `span`: the wait of this thread, plus the longest wait
  // of any thread of a descendant.
  Duration waited;
  std::int64_t memory_bytes = 0;
};

class UseMeter {
 public:
  // Returns the use since the previous call. `starter` is the pid of the process that starts real
  // executors, or 0 if there is none. That process and its executors are measured too.
  [[nodiscard]] TrialUse measure(int starter);

 private:
  struct Times {
    Duration ran;
    Duration waited;
  };

  planning::Stopwatch since_;
  // The totals of each thread at the previous measurement, by the thread's folder in /proc.
  std::map<std::string, Times> threads_;
};

}  // namespace meseta::harness
