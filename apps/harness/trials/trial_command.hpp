// TrialCommand starts, restarts and kills the user's command in one trial. The calling process must
// have no other children.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/trials/trial_setting.hpp"

namespace meseta::harness {

// Returns true if an argument of the command contains the placeholder `mark`, such as `{port}`.
[[nodiscard]] bool has_placeholder(const FrameworkTrialOptions& options, std::string_view mark);

class TrialCommand {
 public:
  explicit TrialCommand(const TrialSetting& setting);

  [[nodiscard]] Result<void> start();
  [[nodiscard]] bool is_running() const { return pid_ != 0; }
  // Returns true if the command has exited with status 0 since its latest start, and was treated as
  // a daemon. See take_exit().
  [[nodiscard]] bool has_detached() const { return detached_; }
  // Sends SIGKILL to the command and to all processes that it has started.
  void kill();
  // If the command has ended, kills its remaining processes and returns its status, as from
  // wait(2). The status is returned only once. If `may_detach` is true and the command exits with
  // 0, it is treated as a daemon, which ends only when its last process exits.
  [[nodiscard]] std::optional<int> take_exit(bool may_detach);

 private:
  const TrialSetting& setting_;
  std::vector<std::string> arguments_;
  std::vector<std::string> variables_;
  int pid_ = 0;
  bool detached_ = false;
};

}  // namespace meseta::harness
