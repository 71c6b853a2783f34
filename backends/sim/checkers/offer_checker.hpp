// OfferChecker is the check that no task is launched on an offer that was invalid when the
// framework accepted it.
//
// An offer is valid for one answer, on the session on which it was made: not after another master
// is elected, not after its framework has resubscribed, not for another framework, and not after it
// was rescinded, even if the framework does not know that yet.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/base/lookup.hpp"
#include "engine/event/calls.hpp"
#include "engine/event/scheduler_events.hpp"

namespace meseta {

class OfferChecker final : public Checker {
 public:
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // What one master has done since its election.
  struct Leader {
    Lookup<OfferId, SessionId> offers;  // The valid ones.
    Lookup<SessionId, FrameworkId> frameworks;
    std::set<TaskId> launched;  // On valid offers.
  };

  // True if all of them were valid. Afterwards none is.
  static bool answered(const std::vector<OfferId>& offers, SessionId session, Leader& leader);
  static void accepted(const Accept& call, SessionId session, Leader& leader);
  void runs(FrameworkId framework, const Text& task, const Leader& leader, NodeId master,
            Time now) const;

  std::map<NodeId, Leader> leaders_;
};

}  // namespace meseta
