// SuccessionChecker checks that, when two processes of a framework subscribe, the master
// disconnects the older process and not the newer.
//
// A framework in a scenario has only one process at a time. So the running process is always the
// newest, and must never be told that another process has replaced it.
#pragma once

#include <map>

#include "backends/sim/checkers/checker.hpp"

namespace meseta {

class SuccessionChecker final : public Checker {
 public:
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // For each scheduler process, the session on which it last sent Subscribe.
  std::map<NodeId, SessionId> subscribed_;
};

}  // namespace meseta
