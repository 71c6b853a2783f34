// LeaderFront gives a simulated leader the parts that surround the engine in a real master: a
// reactor, an HTTP server, the endpoints and the pages. There is one LeaderFront for each leader
// term, and one for each period without a leader. If there are several ports, it also owns a
// StandbyFront for each standby.
//
// The endpoints leave callbacks in the reactor, so they must be destroyed together with the
// reactor.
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
  // The objects and settings that outlive each leader.
  struct Shared {
    LiveWorld& world;
    ExternalFaults& faults;
    const DaemonOptions& options;
    EventLog& log;
    RegistryEntries& settings;
    MasterPorts& ports;
    // The index in `ports` of the leader's port. Unused if each master has its own port.
    std::size_t shared_port;
    bool announced;  // True if clients can find the leader in ZooKeeper.
    // Runs the work that is due and returns how long the reactor may sleep. See Reactor::Guest.
    std::function<Duration()> turn;
  };

  // Takes over all master ports from the previous front.
  LeaderFront(Shared shared, const LiveWorld::Leader& leader);
  ~LeaderFront() override;

  // Detaches this front from the world. Its reactor stops after it has sent all pending output.
  void retire();
  // Serves the requests that were held back while the master was paused, if the pause has ended.
  void follow_pause();
  // Closes the ports of the masters that are down, and opens the ports of the masters that are up.
  void follow_masters();

  [[nodiscard]] bool serves(const LiveWorld::Leader& leader) const;
  // Returns the leader's libprocess pid, such as master@IP:PORT, or an empty string if there is no
  // leader.
  [[nodiscard]] std::string pid() const;
  [[nodiscard]] Reactor& reactor() { return reactor_; }
  // Returns the addresses of the masters that are up, with the leader first. The list is empty if
  // there is no leader.
  [[nodiscard]] std::vector<api::MasterAddress> masters() const;

 private:
  void handled(const Handled& what, std::span<const Want> wants) override;
  [[nodiscard]] Observer& publish_master();
  [[nodiscard]] bool is_leader() const { return !retired_ && master_->leading(); }
  [[nodiscard]] bool has_own_ports() const;
  [[nodiscard]] DaemonInfo info_of(std::size_t port) const;
  [[nodiscard]] std::string address_of(std::size_t port) const;
  void add_standby(std::size_t port);
  void receive(HttpRequest& head, const std::function<void(HttpServer::Admission)>& decided);
  [[nodiscard]] HttpServer::Admission admit(HttpRequest& head);
  void serve(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);
  // Answers the requests that need no leader's state, such as /masters, and redirects to the leader
  // if `as_leader` is false. Returns false if the endpoints or pages must handle the request.
  [[nodiscard]] bool answer(const HttpRequest& request, HttpExchange& exchange, bool as_leader);
  [[nodiscard]] HttpResponse page_of_masters() const;

  Shared shared_;
  LiveWorld::Leader leader_;
  // The leader. If there is none, this is a dummy master that is not part of the world.
  std::shared_ptr<Master> master_;
  bool retired_ = false;
  std::size_t port_;  // The index of the leader's port.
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
  // The fronts of the standbys, by the index of their port.
  std::map<std::size_t, std::unique_ptr<StandbyFront>> standbys_;
  // The requests that wait while the master is paused. Each callback owns a request and its
  // connection.
  std::deque<std::function<void()>> held_;
};

}  // namespace meseta::harness
