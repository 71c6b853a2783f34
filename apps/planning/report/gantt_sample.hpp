// GanttSample is the tasks that a Gantt chart draws, as a limited number of bars.
//
// If there are too many it keeps every second agent, then every fourth and so on, with all their
// tasks. Of the last few agents it keeps the tasks that ran longest.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/report/task_record.hpp"

namespace meseta::planning {

class GanttSample {
 public:
  static constexpr std::size_t kBarsMax = 30'000;
  static constexpr std::uint32_t kAgentsMin = 16;  // So few are not halved.

  GanttSample(std::size_t agents, std::size_t bars_max = kBarsMax)
      : agents_(agents), bars_max_(bars_max) {}

  void add(const TaskRecord& task);

  [[nodiscard]] const std::vector<TaskRecord>& tasks() const { return tasks_; }
  [[nodiscard]] std::uint64_t seen() const { return seen_; }  // Tasks that have started.
  // The agents whose index is a multiple of this are kept.
  [[nodiscard]] std::uint32_t stride() const { return stride_; }
  // Only tasks that ran longer are all there. Negative: no task was too short.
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
