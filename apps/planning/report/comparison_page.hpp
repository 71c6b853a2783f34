// ComparisonPage builds report.html for a scenario that was run once with each of several
// allocation policies.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/results/comparison.hpp"
#include "planning/report/recording.hpp"

namespace meseta::planning {

class ComparisonPage {
 public:
  // Adds one run to the page. `folder` is the name of the folder with the run's files, which is in
  // the same directory as the page.
  void add(const std::string& folder, const Recording& recording);

  // Returns the page as HTML. `runs` must not be empty, and must be in the order of the calls of
  // add().
  [[nodiscard]] std::string html(std::span<const ComparedRun> runs,
                                 const std::string& command) const;

 private:
  std::vector<std::string> folders_;
  // For each run, the time series of the whole cluster as JSON for the page.
  std::vector<std::string> time_series_;
  std::string faults_;  // The faults of the longest run as JSON for the page.
  Duration longest_{-1};
  bool only_jobs_ = false;
};

}  // namespace meseta::planning
