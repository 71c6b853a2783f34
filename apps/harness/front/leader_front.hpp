// LeaderFront is all that a real master has around its engine, for one leadership of a simulated
// master: a reactor, an HTTP server, the endpoints and the pages. The time without a leader has one
// too. If there are several ports, it also has the fronts of the standbys.
//
// Endpoints leave callbacks in their reactor, so they can only end together with it.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/daemon/endpoints/v0/v0_schedulers.hpp"
#include "backends/linux/daemon/libprocess/http_messenger.hpp"
#include "backends/linux/daemon/log/engine_observer.hpp"
#include "backends/linux/daemon/process/master_endpoints.hpp"
#include "backends/linux/daemon/transport/pending_updates.hpp"
#include "harness/faults/external_faults.hpp"
#include "harness/front/master_ports.hpp"
#include "harness/front/standby_front.hpp"
#include "harness/world/live_world.hpp"

namespace meseta::harness {

class LeaderFront final : private Observer {
 public:
  // What outlives all leaders.
  struct Shared {
    LiveWorld& world;
    ExternalFaults& faults;
    const DaemonOptions& options;
    EventLog& log;
    RegistryEntries& settings;
    MasterPorts& ports;
    std::size_t shared_port;  // The index of the leader's port, unless masters have their own.
    bool announced;           // Clients can find the leader in ZooKeeper.
    std::function<Duration()> turn;  // See Reactor::Guest.
  };

  // It takes all ports.
  LeaderFront(Shared shared, const LiveWorld::Leader& leader);
  ~LeaderFront() override;

  // Leaves the world. Its reactor stops when it has sent what was written so far.
  void retire();
  // Serves the requests that have waited, if its master is no longer paused.
  void follow_pause();
  // Closes the ports of masters that are down, and opens the others.
  void follow_masters();

  [[nodiscard]] bool serves(const LiveWorld::Leader& leader) const;
  [[nodiscard]] std::string pid() const;  // Empty without a leader.
  [[nodiscard]] Reactor& reactor() { return reactor_; }
  // Of the masters that are up, the leader first. Empty without a leader.
  [[nodiscard]] std::vector<api::MasterAddress> masters() const;

 private:
  void handled(const Handled& what, std::span<const Want> wants) override;
  [[nodiscard]] Observer& show_master();
  [[nodiscard]] bool leads() const { return !retired_ && master_->leading(); }
  [[nodiscard]] bool has_own_ports() const;
  [[nodiscard]] DaemonInfo info_of(std::size_t port) const;
  [[nodiscard]] std::string address_of(std::size_t port) const;
  void add_standby(std::size_t port);
  void receive(HttpRequest& head, const std::function<void(HttpServer::Admission)>& decided);
  [[nodiscard]] HttpServer::Admission admit(HttpRequest& head);
  void serve(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);
  // What each master answers in the same way. False: the request is for its endpoints or pages.
  [[nodiscard]] bool answer(const HttpRequest& request, HttpExchange& exchange, bool as_leader);
  [[nodiscard]] HttpResponse page_of_masters() const;

  Shared shared_;
  LiveWorld::Leader leader_;
  std::shared_ptr<Master> master_;  // Without a leader: one that is no part of the world.
  bool retired_ = false;
  std::size_t port_;  // The index of the leader's.
  std::string id_;
  KnownSites sites_;
  Reactor reactor_;
  HttpMessenger messenger_;
  EngineObserver logged_events_;
  PendingUpdates pending_updates_;
  DaemonPages pages_;
  Observer& master_history_;
  DaemonCalls daemon_calls_;
  MasterEndpoints endpoints_;
  V0Schedulers v0_;
  HttpServer http_;
  std::map<std::size_t, std::unique_ptr<StandbyFront>> standbys_;  // By the index of the port.
  std::deque<std::function<void()>> held_;  // Each has a request and its connection.
};

}  // namespace meseta::harness
