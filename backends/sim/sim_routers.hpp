// SimRouters is the tables of the private network on their way from the leader to simulated agents.
//
// The leader's part is the real one, services/network_tables.hpp. Tables and reports take no
// events, and move in rounds. They suffer what the session of their agent suffers: they wait in a
// slow or clogged link and for a paused process, and are lost with the session. An agent keeps its
// table while it is down, as a real one does.
//
// Each agent that runs also probes the other computers, over the links between agents.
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
  using Table = std::map<std::string, services::NetworkTables::Entry>;  // By service.
  struct Router {
    Table table;
    Time connected_since = kTimeMax;  // To the present leader.
    Time behind_since = kTimeMax;     // Since when that has waited for a report without a pause.
    services::PeerLiveness liveness;
    Time probing_since = kTimeMax;  // kTimeMax while its agent is down or paused.
  };

  // The world's faults must exist.
  SimRouters(World& world, const ProcessControl& processes, Agenda& agenda, const Choices& choices,
             SimNetwork& network, const Troubles& troubles);

  [[nodiscard]] const std::vector<Router>& routers() const { return routers_; }  // By agent.
  // Returns the agents that would not answer a probe from the computer of this agent now.
  [[nodiscard]] services::PeerLiveness::Agents unreachable_from(std::uint32_t agent) const;
  void after_each_round(std::function<void(Time)> look) { after_round_ = std::move(look); }

 private:
  struct Session {
    const Agent* agent = nullptr;  // Null: there is none.
    std::deque<std::pair<Time, std::shared_ptr<const services::NetworkUpdate>>> updates;
    std::deque<std::pair<Time, std::uint64_t>> reports;  // Both with the times of their arrival.
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void follow_leader(Time now);
  void follow_services();
  void follow_computers();
  void probe(Time now);
  void tell_scheduler(Time now);
  void follow_session(std::uint32_t agent, Time now);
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
  std::uint32_t masters_;  // They have the first places, and the agents the next.
  std::function<void(Time)> after_round_;
  std::uint64_t messages_ = 0;
  std::vector<Router> routers_;
  std::vector<Session> sessions_;
  Time next_probe_;
  // The map has the latest process that has run with each AgentId::word().
  std::map<std::uint64_t, ProcessControl::Seat> seats_;
  services::PeerLiveness::Agents ended_;  // The computers of these agents have ended.
  // These are of the present leader.
  Epoch epoch_;
  Place leader_;
  std::optional<services::NetworkTables> tables_;
  bool follows_ = false;  // It has the entries of all services.
  Table entries_;
  Table routed_;
  NodeId scheduler_;
  Table told_;  // What that process takes for routed.
};

}  // namespace meseta
