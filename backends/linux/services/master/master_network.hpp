// MasterNetwork is the private network in a master. It passes the entries in the views of the
// namespaces to the agents, and their reports to the namespaces. services/network_tables.hpp has
// the rules.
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
#include "backends/linux/services/master/network_news.hpp"
#include "engine/master/master.hpp"
#include "services/network/network_tables.hpp"

namespace meseta {

class MasterNetwork {
 public:
  // The way to a process with agents.
  struct Channel {
    std::vector<NodeId> nodes;
    const void* session = nullptr;  // It differs from that of the channel before.
    std::function<bool()> is_open;
    std::function<void(const std::string&)> send;
  };
  struct Options {
    Reactor& reactor;
    const Master& master;
    services::NetworkTerms terms;
    // HOST:PORT of all masters and of the servers of their store.
    std::function<std::vector<std::string>()> daemons;
  };

  // It must outlive the run of the reactor.
  explicit MasterNetwork(Options options);

  void hear(Channel channel, std::string_view report);

  // For each tenure. The tables go out from the first follow() on, which has all views.
  void begin();
  void end();
  void follow(const NamespaceViews& changed);
  [[nodiscard]] NetworkNews take_news();
  // Is called when take_news() has entries that are routed.
  void on_routed(std::function<void()> hurry) { hurry_ = std::move(hurry); }

  [[nodiscard]] const services::NetworkTerms& terms() const { return options_.terms; }

 private:
  using Link = services::NetworkTables::Link;
  struct Process {
    Channel channel;
    services::NetworkReport report;
    std::string hostname = {};
    std::vector<std::uint32_t> used_ports = {};  // As the news have them.
  };

  void tick();
  void flush_soon();
  void flush();
  void tell(Link link, Process& process);
  void note_ports(Link link, Process& process, std::vector<std::uint32_t> ports);
  void drop(Link link, Process& process);
  void look_up_daemons();
  void review_agents();
  [[nodiscard]] std::vector<const AgentRecord*> agents_of(const Process& process) const;
  [[nodiscard]] Time now() const { return options_.reactor.clock().now(); }

  Options options_;
  std::function<void()> hurry_;
  std::map<Link, Process> processes_;  // By their first node.
  std::set<Link> untold_;
  std::set<AgentId> agents_;  // Routers may know these agents.
  std::optional<services::NetworkTables> tables_;
  bool follows_ = false;
  std::map<std::string, std::map<std::string, services::NetworkTables::Entry>> spaces_;
  std::set<std::string> kept_;
  std::map<std::uint32_t, std::set<Link>> port_users_;
  NetworkNews news_;
  std::vector<std::string> problems_;
  std::vector<std::string> daemons_;  // As they were looked up.
  Time next_lookup_;
  bool flushing_ = false;
};

}  // namespace meseta
