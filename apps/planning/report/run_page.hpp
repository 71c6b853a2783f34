// RunPage is the input for report.html, which shows the summary and the time series of one run. The
// JavaScript in apps/web/report/run displays the page.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "planning/report/recording.hpp"

namespace meseta::planning {

struct RunPage {
  const Summary& summary;
  const Recording& recording;
  std::string command;  // The command line that repeats the run.
  // The warnings to show in addition to the warnings in `summary`.
  std::vector<std::string> warnings;
};

std::string run_page_html(const RunPage& page);

}  // namespace meseta::planning
