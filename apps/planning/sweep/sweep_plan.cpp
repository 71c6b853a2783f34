#include "planning/sweep/sweep_plan.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/base/closest.hpp"
#include "engine/base/try.hpp"
#include "model/reader/reader.hpp"
#include "model/results/measure.hpp"
#include "planning/run/replay_error.hpp"
#include "text/flag_value.hpp"

namespace meseta::planning {

namespace {

std::vector<std::string> overrides_of_cell(const SweepValues& given, const Grid& grid,
                                           std::size_t cell) {
  std::vector<std::string> overrides = given.set;
  for (std::string& text : grid.overrides(cell)) overrides.push_back(std::move(text));
  return overrides;
}

// Adds the scenario's own policy and the policies in its `compare_with` as one more axis, unless
// `--vary` already varies `policy.allocator`.
Result<void> add_compared_policies(const std::string& path, const SweepValues& given, Grid& grid) {
  Axis axis{.path = "policy.allocator"};
  const auto& axes = grid.axes();
  if (std::any_of(axes.begin(), axes.end(),
                  [&](const Axis& one) { return one.path == axis.path; })) {
    return {};
  }
  const auto file = read_scenario_file(path, overrides_of_cell(given, grid, 0));
  TRY(file);
  if (file->compare_with.empty()) return {};
  axis.values = file->compare_with;
  axis.values.insert(axis.values.begin(), file->scenario.policy.allocator);
  for (const std::string& name : axis.values)
    axis.labels.push_back(name.substr(name.rfind('/') + 1));
  if (std::set(axis.labels.begin(), axis.labels.end()).size() < axis.labels.size())
    axis.labels = axis.values;
  return grid.add(std::move(axis));
}

// The scenario reader reports every invalid override as `--set`. This changes the message to name
// `--vary` if the override came from that flag.
std::string as_error_of_vary(std::string message, const Grid& grid) {
  const auto varies = [&](const Axis& axis) {
    return message.starts_with("--set " + axis.path + "=");
  };
  if (std::any_of(grid.axes().begin(), grid.axes().end(), varies)) message.replace(0, 5, "--vary");
  return message;
}

Result<void> read_grid(const SweepValues& given, SweepPlan& plan) {
  for (const std::string& text : given.vary) {
    auto added =
        parse_axis(text).and_then([&](Axis axis) { return plan.grid.add(std::move(axis)); });
    if (!added) return added;
  }
  TRY(add_compared_policies(plan.scenario_path, given, plan.grid));
  if (plan.grid.cells() * plan.seeds.count() > kSweepRunsMax) {
    return refuse("there are " + with_separators(plan.grid.cells() * plan.seeds.count()) +
                  " runs; expected at most " + with_separators(kSweepRunsMax) +
                  ", so use fewer values or seeds");
  }
  for (std::size_t cell = 0; cell < plan.grid.cells(); ++cell) {
    plan.overrides.push_back(overrides_of_cell(given, plan.grid, cell));
  }
  auto cells = read_cells(plan.scenario_path, plan.overrides, plan.jobs);
  TRY(cells);
  plan.cells = *std::move(cells);
  return {};
}

Result<void> choose_columns(SweepPlan& plan) {
  std::set<std::string> known;
  for (const Cell& cell : plan.cells) {
    for (const Column& column : cell.columns) {
      if (known.insert(column.name).second) plan.columns.push_back(column);
    }
  }
  for (const std::string& name : plan.shown) {
    if (known.contains(name)) continue;
    const std::vector<std::string> names(known.begin(), known.end());
    const std::string_view near = closest(name, names);
    return invalid_value(
        "--show", name,
        near.empty()
            ? "a figure such as waiting.p99 or 'waiting.p99 for FRAMEWORK', or a goal's figure"
            : "a figure, or a goal's figure; did you mean '" + std::string(near) + "'?");
  }
  return {};
}

}  // namespace

Result<SweepPlan> plan_sweep(SweepPlan plan, const SweepValues& given) {
  if (auto read = read_grid(given, plan); !read) {
    return refuse(as_error_of_vary(read.error().message, plan.grid));
  }
  TRY(choose_columns(plan));
  if (plan.cells.front().replays_log) {
    // The scenario may be valid only with a cell's overrides, so fall back to those of the first
    // cell.
    auto scenario = read_scenario(plan.scenario_path, given.set);
    if (!scenario) scenario = read_scenario(plan.scenario_path, plan.overrides.front());
    TRY(scenario);
    MeasuredReplay replay = measure_replay(plan.scenario_path, *scenario);
    plan.replay = replay.mean;
    plan.wait_errors = std::move(replay.waits);
  }
  return plan;
}

}  // namespace meseta::planning
