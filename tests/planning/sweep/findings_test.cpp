#include "planning/sweep/findings.hpp"

#include <gtest/gtest.h>

namespace meseta::planning {
namespace {

constexpr std::size_t kTasksColumn = 1;

SweepPlan two_cells_with_three_seeds() {
  const std::vector<Column> columns{{.name = std::string(kGoalsMet)}, {.name = "tasks"}};
  return {
      .cells = {{.columns = columns}, {.columns = columns}}, .columns = columns, .seeds = {1, 3}};
}

std::vector<Row> rows_with_tasks(std::initializer_list<std::int64_t> counts) {
  std::vector<Row> rows;
  for (const std::int64_t count : counts) rows.push_back({.values = {1, count}});
  return rows;
}

TEST(SweepFindings, AFigureHasStudentsInterval) {
  const SweepPlan plan = two_cells_with_three_seeds();
  const SweepFindings findings(plan, rows_with_tasks({0, 0, 0, 10, 20, 30}));

  const CellFigure figure = findings.figure(1, kTasksColumn).value_or(CellFigure{});

  EXPECT_EQ(figure.mean, 20);
  // 4.303 for two degrees of freedom, times 10 / sqrt(3).
  EXPECT_NEAR(figure.interval.value_or(Interval{}).high, 20 + 24.84, 0.01);
}

TEST(SweepFindings, WhatTheRunsOfASeedHaveInCommonIsNoUncertainty) {
  const SweepPlan plan = two_cells_with_three_seeds();
  const SweepFindings findings(plan, rows_with_tasks({100, 200, 300, 105, 205, 305}));
  const std::array<std::size_t, 1> first{0};
  const std::array<std::size_t, 1> second{1};

  const MeanOfSeeds more = findings.difference(second, first, kTasksColumn).value_or(MeanOfSeeds{});

  EXPECT_EQ(more.mean, 5);
  EXPECT_EQ(more.interval.value_or(Interval{}).low, 5);
}

TEST(SweepFindings, AFailedRunMissesItsGoalsAndHasNoOtherFigure) {
  const SweepPlan plan = two_cells_with_three_seeds();
  std::vector<Row> rows = rows_with_tasks({1, 2, 3, 4, 5, 6});
  rows[0] = {.error = "a run was terminated by a signal"};
  const SweepFindings findings(plan, rows);

  EXPECT_EQ(findings.value(0, kGoalsMetColumn), 0);
  EXPECT_EQ(findings.figure(0, kTasksColumn).value_or(CellFigure{}).runs, 2U);
}

TEST(SweepRow, IsReadBackUnlessAByteIsDamagedOrMissing) {
  const Row row{.digest = "abc", .values = {1, std::nullopt, -7}};
  const std::string bytes = row_bytes(row);

  EXPECT_EQ(read_row(bytes).value_or(Row{}).values, row.values);
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    std::string damaged = bytes;
    damaged[at] = static_cast<char>(damaged[at] ^ 1);
    EXPECT_FALSE(read_row(damaged)) << at;
    EXPECT_FALSE(read_row(bytes.substr(0, at))) << at;
  }
}

}  // namespace
}  // namespace meseta::planning
