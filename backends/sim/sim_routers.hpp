// SimRouters simulates how the leader distributes the routing tables of the private network to the
// agents.
//
// The leader's side is the real code in services/network_tables.hpp. Table updates and the agents'
// reports cause no events, and are delivered in periodic rounds. They are affected by the same
// faults as the agent's session: a slow or clogged link and a paused process delay them, and they
// are lost when the session breaks. An agent keeps its table while it is down, as a real agent
// does.
//
// Each running agent also probes the other computers, using the links between the agents.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/faults/process_control.hpp"
#include "backends/sim/faults/troubles.hpp"
#include "engine/base/choices.hpp"
#include "engine/loop/loop.hpp"
#include "services/network/network_tables.hpp"
#include "services/network/peer_liveness.hpp"

namespace meseta {

class Agent;
class SimNetwork;
class World;

class SimRouters final : private Agenda::Doer {
 public:
  // A routing table, with one entry for each service name.
  using Table = std::map<std::string, services::NetworkTables::Entry>;
  struct Router {
    Table table;
    // The time at which the agent connected to the current leader, or kTimeMax if it is not
    // connected.
    Time connected_since = kTimeMax;
    // The time since which the leader has continuously waited for this agent to confirm an update,
    // or kTimeMax if no update is outstanding.
    Time behind_since = kTimeMax;
    services::PeerLiveness liveness;
    // The time since which the agent has been probing other computers, or kTimeMax while it is down
    // or paused.
    Time probing_since = kTimeMax;
  };

  // The world must already have created its Faults object.
  SimRouters(World& world, const ProcessControl& processes, Agenda& agenda, const Choices& choices,
             SimNetwork& network, const Troubles& troubles);

  // Returns the routers, indexed by agent.
  [[nodiscard]] const std::vector<Router>& routers() const { return routers_; }
  // Returns the agents that would not answer a probe from the computer of this agent now.
  [[nodiscard]] services::PeerLiveness::Agents unreachable_from(std::uint32_t agent) const;
  void after_each_round(std::function<void(Time)> look) { after_round_ = std::move(look); }

 private:
  struct Session {
    // The agent process that is connected to the leader, or null if there is no session.
    const Agent* agent = nullptr;
    std::deque<std::pair<Time, std::shared_ptr<const services::NetworkUpdate>>> updates;
    // The agent's reports in flight to the leader, each with its arrival time and the applied
    // revision. The entries of `updates` also begin with their arrival time.
    std::deque<std::pair<Time, std::uint64_t>> reports;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void sync_leader(Time now);
  void sync_services();
  void sync_computers();
  void probe(Time now);
  void notify_scheduler(Time now);
  void sync_session(std::uint32_t agent, Time now);
  void report(std::uint32_t agent, std::uint64_t applied);
  void deliver(std::uint32_t agent, Time now);
  [[nodiscard]] Time arrival(std::uint32_t agent, Time now);
  [[nodiscard]] Place place_of(std::uint32_t agent) const { return {masters_ + agent}; }

  World& world_;
  const ProcessControl& processes_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  const SimNetwork& network_;
  const Links& links_;
  const Troubles& troubles_;
  // The number of masters. The masters have the lowest place numbers, and the agents follow them.
  std::uint32_t masters_;
  std::function<void(Time)> after_round_;
  std::uint64_t messages_ = 0;
  std::vector<Router> routers_;
  std::vector<Session> sessions_;
  Time next_probe_;
  // The latest agent process that has run with each agent id, keyed by AgentId::word().
  std::map<std::uint64_t, ProcessControl::Seat> agent_processes_;
  services::PeerLiveness::Agents ended_;  // The agents whose computers have ended.
  // The following fields describe the current leader, and are reset when the leader changes.
  Epoch epoch_;
  Place leader_;
  std::optional<services::NetworkTables> tables_;
  bool has_entries_ = false;  // True once tables_ has received the entries of all services.
  Table entries_;
  Table routed_;
  NodeId scheduler_;
  // The entries that have been reported as routed to the scheduler process `scheduler_`.
  Table reported_;
};

}  // namespace meseta
