// sweep_page() builds the HTML report that compares the cells of a sweep in charts.
//
// Each chart shows one metric, with a series for each group of Grid::lines(). The series are drawn
// as lines, or as bars if the main axis is not numeric. If there is only one cell, the chart shows
// how its mean converges as seeds are added.
#pragma once

#include "planning/report/figure_page.hpp"
#include "planning/sweep/findings.hpp"

namespace meseta::planning {

FigurePage sweep_page(const SweepFindings& findings);

}  // namespace meseta::planning
