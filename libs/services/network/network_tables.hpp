// NetworkTables holds the routing information about the private network that a leader sends to its
// agents, and tracks which agents have applied it.
//
//     put(), remove() --> take_updates() --> agents --> on_report() --> take_routed()
//
//   1. Each connected agent that can join the network gets all entries, because every agent opens
//      the published ports. While there are no entries, an agent without a router gets nothing.
//   2. An entry is routed when each of these agents has applied it. An agent that reports a
//      failure, or leaves an update unanswered for kAnswerTimeout, is shown as a problem and is not
//      waited for.
//   3. A router keeps using its old table while its agent is disconnected. So an entry also waits
//      for such an agent, and a new leader waits for the agents that it expects. This wait ends
//      kAgentsWait after the agent's last answer, or when most routers report that the agent's
//      machine does not answer.
//   4. If another instance can serve, a new instance gets no connections until all routers know it.
//      Otherwise it could not reach the instances behind the routers that do not know it yet.
//   5. A peer is removed kPeerRetention after its session has ended, because instances outlive
//   their
//      agent. It is removed at once when its agents have left the cluster.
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
  static constexpr Duration kAnswerTimeout = seconds(30);
  static constexpr Duration kAgentsWait = seconds(60);
  static constexpr Duration kPeerRetention = minutes(15);

  using Entry = std::shared_ptr<const NetworkEntry>;
  using Link = std::uint32_t;  // A number that identifies one session with an agent's process.
  struct Sender {
    Link link = 0;
    std::string hostname;
    Endpoint endpoint;
    std::vector<std::uint64_t> agents;
  };
  struct Delivery {
    std::vector<Link> links;
    NetworkUpdate update;
    // If `update` is a whole table, this list has the NetworkUpdate::receiver for each item of
    // `links`, and `update` itself names the first receiver. For an incremental update, which names
    // no receiver, the list is empty.
    std::vector<Endpoint> receivers = {};

    [[nodiscard]] NetworkUpdate update_for(std::size_t nth_link) const;
    // Calls `send` for each link with the encoded update for that link. The update is encoded only
    // once.
    void encode(const std::function<void(Link, const std::string&)>& send) const;
  };

  NetworkTables(NetworkSettings settings, Time now);

  void put(const Entry& entry);
  void remove(const std::string& key);
  // Sets the namespaces whose state the leader does not know. Agents keep their existing entries
  // for these namespaces.
  void set_kept_namespaces(std::set<std::string> spaces);
  void set_masters(std::vector<Endpoint> masters);

  // Sets the agents that a new leader waits for, because an earlier leader may have sent them
  // tables.
  void expect(std::set<std::uint64_t> agents) { expected_ = std::move(agents); }
  void stop_expecting(std::uint64_t agent) { expected_.erase(agent); }
  [[nodiscard]] bool expects_agents(Time now) const;

  void on_report(const Sender& sender, NetworkReport report);
  void on_disconnected(Link link, Time now);
  void remove_agent(std::uint64_t agent);

  [[nodiscard]] std::vector<Delivery> take_updates(Time now);
  // Returns the entries that all routers have applied since the last call. The call can produce new
  // updates for take_updates().
  [[nodiscard]] std::vector<Entry> take_routed(Time now);
  [[nodiscard]] bool has_updates() const { return has_changed_; }
  // Returns messages for users about the current problems of the private network. Only the first
  // few problems of each kind are returned.
  [[nodiscard]] std::vector<std::string> problems(Time now) const;

 private:
  struct Session {
    Sender sender;
    NetworkReport report;
    // True once the whole table has been sent in this session, so that incremental updates can
    // follow.
    bool has_full_table = false;
    std::uint64_t applied = 0;
    // A copy of KnownPeer::away_since: the time at which the peer was first disconnected since its
    // last answer, or kTimeMax.
    Time away_since = kTimeMax;
    // The revisions that the agent has not confirmed yet, each with the time at which it was sent.
    std::deque<std::pair<std::uint64_t, Time>> unanswered;

    [[nodiscard]] bool has_not_answered(Time now) const {
      return !unanswered.empty() && now - unanswered.front().second >= kAnswerTimeout;
    }
    // Returns true if updates should stop waiting for this agent. `away_since` is checked too,
    // because an agent that keeps crashing has a new session each time.
    [[nodiscard]] bool is_late(Time now) const {
      return has_not_answered(now) || away_since <= now - kAgentsWait;
    }
  };
  struct KnownPeer {
    NetworkPeer peer;
    std::string hostname;
    Link link = 0;
    Time lost_at = kTimeMax;
    // The time at which a session of the peer first ended after the peer's last answer, or
    // kTimeMax.
    Time away_since = kTimeMax;
    // The revision that the peer had applied when its session ended. It has no value if entries do
    // not wait for this peer.
    std::optional<std::uint64_t> applied = {};
  };

  [[nodiscard]] Ip router_for(const Endpoint& endpoint, Ip wish);
  void forget_peer(std::map<Endpoint, KnownPeer>::iterator known);
  void forget_peers(Time now);
  [[nodiscard]] std::set<std::uint64_t> silent_agents() const;
  [[nodiscard]] std::uint64_t applied_by_all(Time now) const;
  [[nodiscard]] std::string path_problem(
      const Session& session, const std::map<std::uint64_t, const Session*>& by_agent) const;
  [[nodiscard]] Entry without_unknown_servers(const Entry& entry) const;
  [[nodiscard]] NetworkUpdate take_change();
  [[nodiscard]] NetworkUpdate full_update() const;
  [[nodiscard]] NetworkUpdate base_update() const;

  NetworkSettings settings_;
  Time awaits_agents_until_;
  Time knows_all_peers_at_;
  bool knows_all_peers_ = false;
  std::uint64_t revision_;
  // The entries in the form in which they are sent to the agents.
  std::map<std::string, Entry> entries_;
  // The entries as they were passed to put(), if they are sent in a changed form so that a new
  // instance gets no connections yet.
  std::map<std::string, Entry> withheld_;
  // The latest version of each entry that all routers have applied.
  std::map<std::string, Entry> routed_;
  std::set<std::string> outside_range_;  // The keys of entries with an address outside the range.
  std::set<std::uint64_t> expected_;
  std::set<std::string> kept_namespaces_;
  std::vector<Endpoint> masters_;
  std::map<Link, Session> sessions_;
  bool has_new_sessions_ = false;  // True if some session may still need the whole table.
  std::map<Endpoint, KnownPeer> peers_;
  std::set<std::pair<std::vector<std::uint64_t>, Endpoint>> peers_by_agents_;
  std::map<Ip, Endpoint> routers_;
  std::deque<std::pair<Time, Endpoint>> lost_;
  // The agents that have been removed from the cluster, but that routers may still have as peers.
  std::set<std::uint64_t> departed_;
  // The following four fields record what has changed since the latest update was taken.
  std::set<std::string> changed_entries_;
  std::set<Endpoint> changed_peers_;
  bool has_changed_ = false;
  bool resends_all_ = false;  // True if all agents get the whole table in the next update.
  // The entries that have been sent but that not all routers have applied yet, each with the
  // revision of its update.
  std::deque<std::pair<std::uint64_t, Entry>> unrouted_;
};

}  // namespace meseta::services
