// MasterNetwork is the master's side of the private network. It sends the network entries from the
// namespaces' views to the agents, and passes the agents' reports to the namespaces. The rules are
// in services/network_tables.hpp.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/services/master/namespace_view.hpp"
#include "backends/linux/services/master/network_change.hpp"
#include "engine/master/master.hpp"
#include "services/network/network_tables.hpp"

namespace meseta {

class MasterNetwork {
 public:
  // The connection to a process that runs agents.
  struct Channel {
    std::vector<NodeId> nodes;
    // Identifies the connection, so that a new connection from the same process can be recognized.
    const void* session = nullptr;
    std::function<bool()> is_open;
    std::function<void(const std::string&)> send;
  };
  struct Options {
    Reactor& reactor;
    const Master& master;
    services::NetworkSettings terms;
    // Returns the HOST:PORT of all masters, and of the servers of their store.
    std::function<std::vector<std::string>()> daemons;
  };

  // The object must stay alive for as long as the reactor runs.
  explicit MasterNetwork(Options options);

  void receive_report(Channel channel, std::string_view report);

  // Call begin() when the master is elected, and end() when it steps down. Routing tables are sent
  // only after the first apply_views(), which must contain the views of all namespaces.
  void begin();
  void end();
  void apply_views(const NamespaceViews& changed);
  [[nodiscard]] NetworkChange take_update();
  // Sets a callback that is called when agents have started to route new entries, which
  // take_update() then returns.
  void on_routed(std::function<void()> hurry) { on_routed_ = std::move(hurry); }

  [[nodiscard]] const services::NetworkSettings& terms() const { return options_.terms; }

 private:
  using Link = services::NetworkTables::Link;
  struct Process {
    Channel channel;
    services::NetworkReport report;
    std::string hostname = {};
    // The published ports that other programs use on this machine, as last put into `update_`.
    std::vector<std::uint32_t> used_ports = {};
  };

  void tick();
  void flush_soon();
  void flush();
  void apply_report(Link link, Process& process);
  void note_ports(Link link, Process& process, std::vector<std::uint32_t> ports);
  void drop(Link link, Process& process);
  void look_up_daemons();
  void reconcile_agents();
  [[nodiscard]] std::vector<const AgentRecord*> agents_of(const Process& process) const;
  [[nodiscard]] Time now() const { return options_.reactor.clock().now(); }

  Options options_;
  std::function<void()> on_routed_;
  // The processes that run agents, keyed by the node of their first agent.
  std::map<Link, Process> processes_;
  std::set<Link> unapplied_reports_;
  std::set<AgentId> agents_;  // The agents that may appear in the tables of the routers.
  std::optional<services::NetworkTables> tables_;
  bool has_views_ = false;
  std::map<std::string, std::map<std::string, services::NetworkTables::Entry>> spaces_;
  std::set<std::string> kept_;
  std::map<std::uint32_t, std::set<Link>> port_users_;
  NetworkChange update_;
  std::vector<std::string> problems_;
  // The addresses of the masters and the store for which the latest DNS lookup was started.
  std::vector<std::string> daemons_;
  Time next_lookup_;
  bool flushing_ = false;
};

}  // namespace meseta
