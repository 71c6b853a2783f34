// OfferChecker checks that no task is launched on an offer that was invalid when the framework
// accepted it.
//
// An offer can be answered only once, and only on the session on which it was made. So another
// framework cannot use it. The offer becomes invalid when another master is elected, when its
// framework resubscribes, and when it is rescinded, even if the framework does not know that yet.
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
    // The offers that are still valid, each with the session on which it was made.
    Lookup<OfferId, SessionId> offers;
    Lookup<SessionId, FrameworkId> frameworks;
    // The tasks that the master may launch: those accepted on valid offers, and those that agents
    // reported when they registered.
    std::set<TaskId> launched;
  };

  // Marks the session's offers among `offers` as used. Returns true if the list is not empty and
  // all its offers were valid for this session.
  static bool use_offers(const std::vector<OfferId>& offers, SessionId session, Leader& leader);
  static void on_accept(const Accept& call, SessionId session, Leader& leader);
  void check_launch(FrameworkId framework, const Text& task, const Leader& leader, NodeId master,
                    Time now) const;

  std::map<NodeId, Leader> leaders_;
};

}  // namespace meseta
