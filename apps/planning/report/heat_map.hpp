// HeatMap records the resource utilization of each agent over time. In a large cluster, several
// consecutive agents share one row.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/report/run_layout.hpp"
#include "planning/report/task_record.hpp"
#include "planning/report/timeline.hpp"

namespace meseta::planning {

class HeatMap {
 public:
  static constexpr std::size_t kRowsMax = 256;
  static constexpr std::size_t kColumnsMax = 1'000;

  explicit HeatMap(const RunLayout& layout);

  void add(const TaskRecord& task);
  void close(Duration end) { timeline_.close(end); }

  [[nodiscard]] std::size_t agents_per_row() const { return agents_per_row_; }
  [[nodiscard]] std::size_t rows() const { return capacity_.size(); }
  // Returns the timeline that defines the map's columns. Call this only after close().
  [[nodiscard]] const Timeline& timeline() const { return timeline_; }
  // Returns the utilization of one resource as fractions, row by row. The cells of a row whose
  // agents lack the resource are -1.
  [[nodiscard]] std::vector<double> cells(Usage::Name name) const;

 private:
  std::size_t agents_per_row_;
  std::vector<Usage::Amounts> capacity_;  // For each row, the total resources of its agents.
  Timeline timeline_;  // The timeline has one gauge for each combination of a row and a resource.
};

}  // namespace meseta::planning
