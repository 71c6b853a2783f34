// The run page is report.html: the summary and the course of one run. apps/web/report/run shows it.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "planning/report/recording.hpp"

namespace meseta::planning {

struct RunPage {
  const Summary& summary;
  const Recording& recording;
  std::string command;                // That repeats the run.
  std::vector<std::string> warnings;  // Besides those of the summary.
};

std::string run_page_html(const RunPage& page);

}  // namespace meseta::planning
