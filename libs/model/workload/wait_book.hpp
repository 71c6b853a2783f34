// WaitBook is which waits of a framework belong to one task, because it was preempted between them.
//
//     |-- earlier --|== runs ==X-- later --|== runs ==|      the task has waited earlier + later
//
// The census is told of each wait when it ends. Nobody knows by then whether another will follow.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

class WaitBook {
 public:
  struct Pair {
    Duration earlier;  // The sum of the task's waits before.
    Duration later;
    std::uint32_t copies = 1;
  };

  // The task counts for so many `copies`.
  void begin_wait(std::uint32_t task, Time now, std::uint32_t copies = 1);
  void end_wait(std::uint32_t task, Time now);
  void preempted(std::uint32_t task) { tasks_[task].preempted = true; }

  // Those of one task are in their order. A wait that has not ended counts until `end`.
  [[nodiscard]] std::vector<Pair> pairs(Time end) const;

 private:
  struct Task {
    Duration waited;
    Time since;
    std::uint32_t copies = 1;
    bool waits = false;
    bool preempted = false;  // Since its last wait has ended.
  };

  std::vector<Task> tasks_;
  std::vector<Pair> pairs_;
};

}  // namespace meseta
