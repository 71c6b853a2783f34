// TrialCommand is the user's command in one trial, over all its starts. This process must have no
// other children.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/trials/trial_setting.hpp"

namespace meseta::harness {

// Whether a word of the command has this mark, such as `{port}`.
[[nodiscard]] bool has_mark(const TrialTerms& terms, std::string_view mark);

class TrialCommand {
 public:
  explicit TrialCommand(const TrialSetting& setting);

  [[nodiscard]] Result<void> start();
  [[nodiscard]] bool runs() const { return pid_ != 0; }
  [[nodiscard]] bool has_detached() const { return detached_; }  // Since its latest start.
  // SIGKILL for all that it has started.
  void kill();
  // The status of wait(2), once, if it has ended. What it has left is killed. If it `may_detach`
  // and exits with 0, it is a daemon that ends with its last process.
  [[nodiscard]] std::optional<int> take_exit(bool may_detach);

 private:
  const TrialSetting& setting_;
  std::vector<std::string> arguments_;
  std::vector<std::string> variables_;
  int pid_ = 0;
  bool detached_ = false;
};

}  // namespace meseta::harness
