// A ClusterCopy is a ClusterImage that goes on in simulated time, as after a failover.
//
//     IdealAgents --reregister--> Master <--resubscribes-- Driver with the ServicesPolicy
//
// The other frameworks keep their tasks and take no offers. Canaries are promoted.
#pragma once

#include <deque>
#include <functional>
#include <set>

#include "backends/sim/sim_clock.hpp"
#include "engine/master/master.hpp"
#include "engine/scheduler/driver.hpp"
#include "planning/dry_run/cluster_image.hpp"
#include "planning/dry_run/ideal_agent.hpp"
#include "planning/dry_run/ideal_ports.hpp"
#include "services/policy.hpp"

namespace meseta::planning {

class ClusterCopy final : private Component {
 public:
  // The cluster must outlive it. `state` has its ids of agents, and `own` is one of its frameworks.
  ClusterCopy(const ClusterImage& cluster, FrameworkId own, services::State state,
              const services::Owner& owner);

  // Runs until `reached`, or until nothing moves any more. False: it was `late` before.
  [[nodiscard]] bool run(const std::function<bool()>& reached, const std::function<bool()>& late);
  // These agents end, and never return.
  void lose(const std::set<AgentId>& agents);

  [[nodiscard]] const services::State& state() const { return policy_.state(); }
  [[nodiscard]] Time now() const { return clock_.now(); }
  [[nodiscard]] const ClusterImage& image() const { return cluster_; }
  [[nodiscard]] const Master& master() const { return master_; }
  [[nodiscard]] std::vector<AgentActivity::Victim> take_victims() {
    return std::exchange(activity_.victims, {});
  }

 private:
  struct Bystander final : Component {
    void handle(const Event&, Time, Outbox&) override {}
  };

  void handle(const Event& event, Time now, Outbox& out) override;
  void wake();
  void tell_agents();
  void promote_canaries();
  [[nodiscard]] Duration patience() const;

  const ClusterImage& cluster_;
  SimClock clock_;
  Loop loop_{clock_};
  IdealPorts ports_{loop_, clock_};
  Master master_;
  AgentActivity activity_;
  std::deque<IdealAgent> agents_;
  std::vector<SessionId> sessions_;  // Of the agents. Invalid: it is lost.
  Bystander others_;
  services::ServicesPolicy policy_;
  Driver driver_;
  NodeId scheduler_;
};

}  // namespace meseta::planning
