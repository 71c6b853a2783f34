// NetworkTables is what a leader tells its agents of the private network, and what they have
// applied.
//
//     put(), remove() --> take_updates() --> agents --> hear() --> take_routed()
//
//   1. Each connected agent that can have the network gets all entries, as each opens the published
//      ports. While there is none, an agent without a router gets nothing.
//   2. An entry is routed when each of these agents has applied it. One that reports a failure, or
//      has let an update wait for kPatience, is a problem and holds nothing up.
//   3. A router goes on with its old table while its agent is away. So an entry also waits for such
//      an agent, and a new leader waits for the agents that it expects. This wait ends kAgentsWait
//      after the agent's last answer, or when most routers report that its machine is silent.
//   4. A new instance gets no connections before all routers know it, if another one can serve.
//      Otherwise it could not reach the instances behind those routers.
//   5. A peer is forgotten kPeerMemory after its session, as instances outlive their agent. It is
//      forgotten at once when its agents have left the cluster.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "services/network/network_messages.hpp"

namespace meseta::services {

class NetworkTables {
 public:
  static constexpr Duration kPatience = seconds(30);
  static constexpr Duration kAgentsWait = seconds(60);
  static constexpr Duration kPeerMemory = minutes(15);

  using Entry = std::shared_ptr<const NetworkEntry>;
  using Link = std::uint32_t;  // Stands for a session.
  struct Sender {
    Link link = 0;
    std::string hostname;
    Endpoint endpoint;
    std::vector<std::uint64_t> agents;
  };
  struct Delivery {
    std::vector<Link> links;
    NetworkUpdate update;
    // For a whole table, this has the `receiver` for each of `links`, and `update` names the first
    // one. It is empty for a change, which names no receiver.
    std::vector<Endpoint> receivers = {};

    [[nodiscard]] NetworkUpdate update_for(std::size_t nth_link) const;
    // Calls `send` with each link and its bytes. The update is encoded only once.
    void encode(const std::function<void(Link, const std::string&)>& send) const;
  };

  NetworkTables(NetworkTerms terms, Time now);

  void put(const Entry& entry);
  void remove(const std::string& key);
  // Agents keep what they have of these namespaces, whose state the leader cannot tell.
  void keep(std::set<std::string> spaces);
  void set_masters(std::vector<Endpoint> masters);

  // An earlier leader may have given these agents tables.
  void expect(std::set<std::uint64_t> agents) { expected_ = std::move(agents); }
  void stop_expecting(std::uint64_t agent) { expected_.erase(agent); }
  [[nodiscard]] bool expects_agents(Time now) const;

  void hear(const Sender& sender, NetworkReport report);
  void lose(Link link, Time now);
  void remove_agent(std::uint64_t agent);

  [[nodiscard]] std::vector<Delivery> take_updates(Time now);
  // Returns the entries that have become routed. There can be new updates afterwards.
  [[nodiscard]] std::vector<Entry> take_routed(Time now);
  [[nodiscard]] bool has_updates() const { return has_changed_; }
  // For users, and only the first few.
  [[nodiscard]] std::vector<std::string> problems(Time now) const;

 private:
  struct Session {
    Sender sender;
    NetworkReport report;
    bool follows = false;  // It has got the whole table.
    std::uint64_t applied = 0;
    Time away_since = kTimeMax;                             // See Known.
    std::deque<std::pair<std::uint64_t, Time>> unanswered;  // Revisions, and when they were sent.

    [[nodiscard]] bool has_not_answered(Time now) const {
      return !unanswered.empty() && now - unanswered.front().second >= kPatience;
    }
    // An agent that crashes again and again has a new session each time.
    [[nodiscard]] bool is_late(Time now) const {
      return has_not_answered(now) || away_since <= now - kAgentsWait;
    }
  };
  struct Known {
    NetworkPeer peer;
    std::string hostname;
    Link link = 0;
    Time lost_at = kTimeMax;
    Time away_since = kTimeMax;  // The end of its first session since its last answer.
    // The revision that it had applied when its session ended. Empty if no entry waits for it.
    std::optional<std::uint64_t> applied = {};
  };

  [[nodiscard]] Ip router_for(const Endpoint& endpoint, Ip wish);
  void forget_peer(std::map<Endpoint, Known>::iterator known);
  void forget_peers(Time now);
  [[nodiscard]] std::set<std::uint64_t> silent_agents() const;
  [[nodiscard]] std::uint64_t applied_by_all(Time now) const;
  [[nodiscard]] std::string path_problem(
      const Session& session, const std::map<std::uint64_t, const Session*>& by_agent) const;
  [[nodiscard]] Entry without_unknown_servers(const Entry& entry) const;
  [[nodiscard]] NetworkUpdate take_change();
  [[nodiscard]] NetworkUpdate whole() const;
  [[nodiscard]] NetworkUpdate frame() const;

  NetworkTerms terms_;
  Time awaits_agents_until_;
  Time knows_all_peers_at_;
  bool knows_all_peers_ = false;
  std::uint64_t revision_;
  std::map<std::string, Entry> entries_;   // As the agents get them.
  std::map<std::string, Entry> withheld_;  // As they were put, if rule 4 has changed them.
  std::map<std::string, Entry> routed_;    // The latest ones that all routers have.
  std::set<std::string> outside_range_;    // The keys of entries with an address outside the range.
  std::set<std::uint64_t> expected_;
  std::set<std::string> kept_;
  std::vector<Endpoint> masters_;
  std::map<Link, Session> sessions_;
  bool has_newcomers_ = false;  // A session may need the whole table.
  std::map<Endpoint, Known> peers_;
  std::set<std::pair<std::vector<std::uint64_t>, Endpoint>> peers_by_agents_;
  std::map<Ip, Endpoint> routers_;
  std::deque<std::pair<Time, Endpoint>> lost_;
  std::set<std::uint64_t> departed_;  // Routers may still have these removed agents as peers.
  // Since the latest update:
  std::set<std::string> changed_entries_;
  std::set<Endpoint> changed_peers_;
  bool has_changed_ = false;
  bool starts_over_ = false;                              // All agents get the whole table.
  std::deque<std::pair<std::uint64_t, Entry>> unrouted_;  // With their revisions.
};

}  // namespace meseta::services
