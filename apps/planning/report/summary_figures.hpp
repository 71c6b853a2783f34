// This file turns a run's Summary into the headlines and tables of the HTML report. Wall-clock time
// and memory use are omitted, so that the same seed always produces the same page.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "planning/report/figure_page.hpp"

namespace meseta::planning {

std::vector<FigurePage::Headline> summary_headlines(const Summary& summary);
// Returns the report's tables. They include a table of frameworks, a table of services if there are
// any, and a table of all metrics under the names that goals use.
std::vector<FigurePage::Table> summary_tables(const Summary& summary);
// Inserts headlines and a table about jobs into `page`, which must already have the results of
// summary_headlines() and summary_tables(). If `only` is true, the headlines and the table about
// tasks are removed.
void put_jobs_first(const Summary& summary, bool only, FigurePage& page);
// Returns warnings about anything that can make the run's results misleading.
std::vector<std::string> summary_warnings(const Summary& summary);

// Formats one statistic of `spread` for a table cell. Returns `-` if nothing was measured.
std::string spread_cell(const Spread& spread, Duration Spread::*which);

}  // namespace meseta::planning
