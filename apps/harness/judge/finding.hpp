// Finding is one mistake of an external framework, or one warning about it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace meseta::harness {

struct Finding {
  std::string rule;  // Such as `does-not-reconcile`.
  bool warning = false;
  std::string what;                // One sentence.
  std::string task;                // Whose story is told. Empty: that of the framework.
  std::uint64_t count = 1;         // Of the tasks, offers or calls that break the rule.
  std::vector<std::string> story;  // A few lines, each with its time.
  std::string docs;                // Page and section of the rule.
  std::string repair;
};

}  // namespace meseta::harness
