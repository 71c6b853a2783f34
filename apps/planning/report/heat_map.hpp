// HeatMap is how much of its resources each agent uses over time. In a large cluster, neighbouring
// agents share a row.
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
  // After close().
  [[nodiscard]] const Timeline& timeline() const { return timeline_; }
  // Row after row, as fractions. -1 in rows without this resource.
  [[nodiscard]] std::vector<double> cells(Usage::Name name) const;

 private:
  std::size_t agents_per_row_;
  std::vector<Usage::Amounts> capacity_;  // By row.
  Timeline timeline_;                     // A gauge for each row and resource.
};

}  // namespace meseta::planning
