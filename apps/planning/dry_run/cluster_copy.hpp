// A ClusterCopy runs a ClusterImage in simulated time, starting as if the master had just failed
// over.
//
//     IdealAgents --reregister--> Master <--resubscribes-- Driver with the ServicesPolicy
//
// All other frameworks keep their tasks and receive no offers. Canaries are promoted automatically.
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
  // `cluster` must outlive this object. `state` must use the agent ids of `cluster`, and `own` is
  // the framework in `cluster` that runs the services.
  ClusterCopy(const ClusterImage& cluster, FrameworkId own, services::State state,
              const services::Owner& owner);

  // Runs the simulation until `reached` returns true, or until the cluster makes no more progress.
  // Returns false if `late` returns true before either happens.
  [[nodiscard]] bool run(const std::function<bool()>& reached, const std::function<bool()>& late);
  // Simulates the permanent failure of these agents.
  void fail_agents(const std::set<AgentId>& agents);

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
  void report_agents();
  void promote_canaries();
  [[nodiscard]] Duration stall_time_max() const;

  const ClusterImage& cluster_;
  SimClock clock_;
  Loop loop_{clock_};
  IdealPorts ports_{loop_, clock_};
  Master master_;
  AgentActivity activity_;
  std::deque<IdealAgent> agents_;
  // Each agent's session with the master, indexed by agent number. The session of a lost agent is
  // invalid.
  std::vector<SessionId> sessions_;
  Bystander others_;
  services::ServicesPolicy policy_;
  Driver driver_;
  NodeId scheduler_;
};

}  // namespace meseta::planning
