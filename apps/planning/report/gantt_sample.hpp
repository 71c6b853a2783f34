// GanttSample selects the tasks that the Gantt chart draws, so that the number of bars stays
// limited.
//
// If there are too many bars, it keeps only the tasks of every second agent, then of every fourth
// agent, and so on. When only a few agents are left, it keeps the tasks that ran longest.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/report/task_record.hpp"

namespace meseta::planning {

class GanttSample {
 public:
  static constexpr std::size_t kBarsMax = 30'000;
  // The set of agents is not halved further once it has at most this many agents.
  static constexpr std::uint32_t kAgentsMin = 16;

  GanttSample(std::size_t agents, std::size_t bars_max = kBarsMax)
      : agents_(agents), bars_max_(bars_max) {}

  void add(const TaskRecord& task);

  [[nodiscard]] const std::vector<TaskRecord>& tasks() const { return tasks_; }
  // Returns the number of added tasks that had started, including those not kept in the sample.
  [[nodiscard]] std::uint64_t seen() const { return seen_; }
  // Returns n if the sample covers every n-th agent, that is, the agents whose index is a multiple
  // of n.
  [[nodiscard]] std::uint32_t stride() const { return stride_; }
  // Returns the running time above which the sample has all tasks of its agents. The result is
  // negative if no task was dropped for being too short.
  [[nodiscard]] Duration floor() const { return floor_; }

 private:
  void thin_out();

  std::size_t agents_;
  std::size_t bars_max_;
  std::size_t bars_ = 0;
  std::uint64_t seen_ = 0;
  std::uint32_t stride_ = 1;
  Duration floor_{-1};
  std::vector<TaskRecord> tasks_;
};

}  // namespace meseta::planning
