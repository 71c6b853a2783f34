// ComparisonPage is report.html for one scenario that ran with several allocation policies.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/results/comparison.hpp"
#include "planning/report/recording.hpp"

namespace meseta::planning {

class ComparisonPage {
 public:
  // `folder` has the files of this run, and is beside the page.
  void add(const std::string& folder, const Recording& recording);

  // `runs` are in the order of add(), and there is at least one.
  [[nodiscard]] std::string html(std::span<const ComparedRun> runs,
                                 const std::string& command) const;

 private:
  std::vector<std::string> folders_;
  std::vector<std::string> courses_;  // Page JSON, like faults_.
  std::string faults_;                // Of the longest run.
  Duration longest_{-1};
  bool only_jobs_ = false;
};

}  // namespace meseta::planning
