// summary_text() formats a summary as human-readable text. The last line is `digest <32 hex
// digits>`.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "model/results/summary.hpp"

namespace meseta {

struct TextOptions {
  // The maximum number of rows in each table of frameworks, roles or accounts.
  std::size_t frameworks_max = 10;
  std::size_t waits_max = 20;  // The maximum number of rows in the table of reasons for waiting.
  std::string_view chart;      // A chart to print below the totals. May be empty.
  // The date of the data from which the scenario was imported. May be empty.
  std::string_view imported_at = {};
  // The system from which the scenario was imported. The text uses that system's terms, such as
  // "node" and "pod" for Kubernetes.
  std::string_view imported_from = {};
};

std::string summary_text(const Summary& summary, const TextOptions& options);

// Returns a table of the frameworks whose tasks were preempted, starting with the framework that
// lost the most work. The first row holds the column names.
std::vector<std::vector<std::string>> victim_rows(const Summary& summary);
// Returns a table that compares the figures recorded in a trace with the simulated figures. The
// first row holds the column names.
std::vector<std::vector<std::string>> recorded_rows(const RecordedFigures& recorded);
// Describes the jobs on the critical path, such as `3 jobs: load, train, report`.
std::string chain_text(const CriticalPath& path);
// Describes the makespan, such as `all jobs took 2h`.
std::string makespan_text(const CriticalPath& path);

}  // namespace meseta
