// UseMeter is what this thread and all descendants of this process take from the machine, and how
// long they wait for it.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "planning/run/stopwatch.hpp"

namespace meseta::harness {

struct TrialUse {
  Duration span;  // Since the measurement before.
  Duration ran;   // Of all threads together.
  // For a processor: this thread, plus the one of the descendants that has waited longest.
  Duration waited;
  std::int64_t memory_bytes = 0;
};

class UseMeter {
 public:
  // `starter` is the process that starts real executors, which count as descendants, or 0.
  [[nodiscard]] TrialUse measure(int starter);

 private:
  struct Times {
    Duration ran;
    Duration waited;
  };

  planning::Stopwatch since_;
  std::map<std::string, Times> threads_;  // By their folders in /proc.
};

}  // namespace meseta::harness
