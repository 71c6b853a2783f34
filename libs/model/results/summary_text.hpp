// summary_text() is a summary as text for people. Its last line is `digest <32 hex digits>`.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "model/results/summary.hpp"

namespace meseta {

struct TextOptions {
  std::size_t frameworks_max = 10;      // Rows of each table.
  std::size_t waits_max = 20;           // Rows of the table of reasons for waiting.
  std::string_view chart;               // Printed below the totals. Can be empty.
  std::string_view imported_at = {};    // The date of the data. Can be empty.
  std::string_view imported_from = {};  // The system whose nouns the text uses.
};

std::string summary_text(const Summary& summary, const TextOptions& options);

// The frameworks that had victims, those that lost most first. The first row names the columns.
std::vector<std::vector<std::string>> victim_rows(const Summary& summary);
// What a trace has recorded, beside what was simulated. The first row names the columns.
std::vector<std::vector<std::string>> recorded_rows(const RecordedFigures& recorded);
// `3 jobs: load, train, report`
std::string chain_text(const CriticalPath& path);
// `all jobs took 2h`
std::string makespan_text(const CriticalPath& path);

}  // namespace meseta
