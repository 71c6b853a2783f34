#include "planning/report/heat_map.hpp"

#include <algorithm>

namespace meseta::planning {

HeatMap::HeatMap(const RunLayout& layout)
    : agents_per_row_(std::max<std::size_t>(1, (layout.agents.size() + kRowsMax - 1) / kRowsMax)),
      capacity_((layout.agents.size() + agents_per_row_ - 1) / agents_per_row_),
      timeline_(kColumnsMax, layout.duration) {
  for (std::size_t agent = 0; agent < layout.agents.size(); ++agent) {
    for (std::size_t name = 0; name < Usage::kNames; ++name) {
      capacity_[agent / agents_per_row_][name] += layout.agents[agent].has[name];
    }
  }
  for (std::size_t i = 0; i < rows() * Usage::kNames; ++i) timeline_.add();
}

void HeatMap::add(const TaskRecord& task) {
  if (!task.started) return;
  for (std::size_t name = 0; name < Usage::kNames; ++name) {
    const Timeline::Gauge gauge = task.agent / agents_per_row_ * Usage::kNames + name;
    timeline_.change(gauge, *task.started, static_cast<double>(task.amounts[name]));
    timeline_.change(gauge, task.ended, -static_cast<double>(task.amounts[name]));
  }
}

std::vector<double> HeatMap::cells(Usage::Name name) const {
  std::vector<double> cells;
  for (std::size_t row = 0; row < rows(); ++row) {
    const auto has = static_cast<double>(capacity_[row][name]);
    for (const double used : timeline_.means(row * Usage::kNames + name)) {
      cells.push_back(has > 0 ? used / has : -1);
    }
  }
  return cells;
}

}  // namespace meseta::planning
