// Finding describes one rule that an external framework has broken, either as a failure or as a
// warning.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace meseta::harness {

struct Finding {
  std::string rule;  // The name of the rule, such as `does-not-reconcile`.
  bool warning = false;
  std::string what;  // One sentence that says what went wrong.
  // The id of the task that `story` describes. Empty if the story is about the framework as a
  // whole.
  std::string task;
  std::uint64_t count = 1;  // The number of tasks, offers or calls that break the rule.
  // A few timestamped lines that show the events that led to the finding.
  std::vector<std::string> story;
  std::string docs;  // The page and section of the documentation that describe the rule.
  std::string repair;
};

}  // namespace meseta::harness
