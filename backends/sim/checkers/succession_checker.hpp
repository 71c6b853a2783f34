// SuccessionChecker is the check that a master disconnects the older of two processes of a
// framework.
//
// A framework in a scenario has one process at a time. So the running process is the newest, and
// must never be told that another one has replaced it.
#pragma once

#include <map>

#include "backends/sim/checkers/checker.hpp"

namespace meseta {

class SuccessionChecker final : public Checker {
 public:
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  std::map<NodeId, SessionId> subscribed_;  // The session of its last Subscribe.
};

}  // namespace meseta
