// sweep_page() is the comparison of the cells of a sweep in charts.
//
// The horizontal axis is the numeric one with the most values, and each combination of the other
// axes is a line. Without a numeric axis there are bars. A single cell shows how its mean settles
// as seeds are added.
#pragma once

#include "cli/html/figure_page.hpp"
#include "cli/sweep/findings.hpp"

namespace meseta::cli {

FigurePage sweep_page(const SweepFindings& findings);

}  // namespace meseta::cli
