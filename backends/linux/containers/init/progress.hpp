// Progress measures how long each step of a launch takes, for the report to the agent (see
// init_protocol.hpp).
#pragma once

#include <cstdint>
#include <string>

namespace meseta::init {

class Progress {
 public:
  enum class Step : std::uint8_t { Isolate, Pull, Fetch, Execute, Done };

  // Starts the first step. Processes that are forked afterwards share this object's state.
  Progress();

  // Starts `step`, which ends the current step. Any steps between the two are left out of the
  // report.
  void enter(Step step) const;
  // Records that the registry has refused the pull for lack of a login.
  void note_denied() const;
  // Returns the lines of the report. If `failure` is not empty, it is reported as the reason why
  // the current step failed.
  [[nodiscard]] std::string text(const std::string& failure = "") const;

 private:
  struct Marks;
  // The recorded steps, in memory that is shared with the forked processes. The memory is freed
  // when the last of those processes exits.
  Marks* marks_;
};

}  // namespace meseta::init
