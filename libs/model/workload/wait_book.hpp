// WaitBook records which waits belong to the same task because the task was preempted between them.
// Each framework has its own WaitBook.
//
//     |-- earlier --|== runs ==X-- later --|== runs ==|      the task has waited earlier + later
//
// The census records each wait when it ends. At that time it is not known whether the task will
// wait again, so reports use this book to combine the waits afterwards.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

class WaitBook {
 public:
  struct Pair {
    Duration earlier;  // The total length of the task's earlier waits.
    Duration later;
    std::uint32_t copies = 1;
  };

  // Records that the task starts to wait. `copies` is the number of real tasks that it stands for.
  void begin_wait(std::uint32_t task, Time now, std::uint32_t copies = 1);
  void end_wait(std::uint32_t task, Time now);
  void preempted(std::uint32_t task) { tasks_[task].preempted = true; }

  // Returns one pair for each wait that followed a preemption. The pairs of one task are in order
  // of time. A wait that has not ended is measured until `end`.
  [[nodiscard]] std::vector<Pair> pairs(Time end) const;

 private:
  struct Task {
    Duration waited;
    Time since;
    std::uint32_t copies = 1;
    bool waits = false;
    bool preempted = false;  // True if the task was preempted after its last wait ended.
  };

  std::vector<Task> tasks_;
  std::vector<Pair> pairs_;
};

}  // namespace meseta
