// The figures of a summary as the headlines and tables of a page. Real time and memory are left
// out, so that a seed always gives the same page.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "planning/report/figure_page.hpp"

namespace meseta::planning {

std::vector<FigurePage::Headline> summary_headlines(const Summary& summary);
// Frameworks, services if there are any, and each figure by its name in goals.
std::vector<FigurePage::Table> summary_tables(const Summary& summary);
// Puts jobs before tasks, in a page with those headlines and tables. `only`: instead of them.
void put_jobs_first(const Summary& summary, bool only, FigurePage& page);
// What makes the figures misleading.
std::vector<std::string> summary_warnings(const Summary& summary);

// `-` if nothing was measured.
std::string spread_cell(const Spread& spread, Duration Spread::*which);

}  // namespace meseta::planning
