// sweep_page() is the comparison of the cells of a sweep in charts.
//
// A chart has the lines of the grid, as bars if the main axis is not numeric. A single cell shows
// how its mean settles as seeds are added.
#pragma once

#include "planning/report/figure_page.hpp"
#include "planning/sweep/findings.hpp"

namespace meseta::planning {

FigurePage sweep_page(const SweepFindings& findings);

}  // namespace meseta::planning
