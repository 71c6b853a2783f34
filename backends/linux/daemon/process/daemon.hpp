// Daemon is a process of the cluster: a master, agents, or both.
//
//     meseta local    a master and agents
//     meseta master   a master; remote agents and frameworks connect to the same port
//     meseta agent    an agent with a remote master
//
// A daemon keeps its state in one folder. A daemon that is later started with the same folder
// recovers the state, and the tasks of frameworks that use checkpointing keep running.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "backends/linux/containers/hooks/lost_agent_hook.hpp"
#include "backends/linux/daemon/accounts/open_streams.hpp"
#include "backends/linux/daemon/endpoints/agent/agent_api.hpp"
#include "backends/linux/daemon/endpoints/daemon_calls.hpp"
#include "backends/linux/daemon/log/engine_observer.hpp"
#include "backends/linux/daemon/pages/daemon_pages.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/daemon/process/limit_watch.hpp"
#include "backends/linux/daemon/process/local_agents.hpp"
#include "backends/linux/daemon/process/local_master.hpp"
#include "backends/linux/daemon/process/network_upkeep.hpp"
#include "backends/linux/daemon/transport/pending_updates.hpp"
#include "backends/linux/daemon/transport/remote_master.hpp"
#include "backends/linux/daemon/transport/security_watch.hpp"
#include "backends/linux/io/net/authenticator.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/net/module_authenticator.hpp"
#include "backends/linux/io/os/file_lock.hpp"

namespace meseta {

class HttpMessenger;
class AgentReporter;
class IdentityKeeper;
class NetworkLink;
class VolumeTransfers;
namespace accounts {
class AgentGate;
class Gate;
}  // namespace accounts

class Daemon {
 public:
  using Options = DaemonOptions;

  // Creates and starts a daemon. Returns an error if the work folder, its contents or the listening
  // address cannot be used.
  [[nodiscard]] static Result<std::unique_ptr<Daemon>> start(Options options);
  ~Daemon();
  Daemon(const Daemon&) = delete;
  Daemon& operator=(const Daemon&) = delete;

  void run();   // Runs the daemon until stop() is called.
  void stop();  // Makes run() return. Any thread may call this.
  // Makes SIGINT and SIGTERM call stop(). For the effect of SIGUSR1, see departure.hpp.
  void stop_on_signal();
  // Returns true if run() has returned because the machine has a new IP address. Only a new process
  // can announce that address.
  [[nodiscard]] bool needs_restart() const;

  // Returns the port on which the daemon listens.
  [[nodiscard]] std::uint16_t port() const { return options_.port; }
  [[nodiscard]] const Resources& resources() const { return options_.resources; }

  // These accessors are for other components that run in the same process.
  [[nodiscard]] Reactor& reactor() { return reactor_; }
  [[nodiscard]] const Master& master() const { return master_; }

 private:
  Daemon(Options options, const Containerizers::Factory& containerizers);

  [[nodiscard]] DaemonServices services();
  [[nodiscard]] Result<void> initialize();
  [[nodiscard]] Result<void> lock_folder();
  [[nodiscard]] Result<void> listen();
  [[nodiscard]] Result<void> add_master();
  [[nodiscard]] Result<void> add_gate();
  [[nodiscard]] Result<void> add_agents();
  [[nodiscard]] Result<void> add_frameworks();
  void announce_leader(Epoch epoch);
  [[nodiscard]] std::shared_ptr<HttpExchange> track_streams(const HttpRequest& request,
                                                            std::shared_ptr<HttpExchange> exchange);
  void disconnect_removed_principals(const std::shared_ptr<const Credentials>& before);
  void authenticate(HttpRequest& head, const std::function<void(HttpServer::Admission)>& decided);
  void admit(const accounts::Route& route, HttpRequest& head,
             const Authenticator::Identity& identity,
             const std::function<void(HttpServer::Admission)>& decided);
  // Applies --teams to a request, and returns the refusal if the caller's team may not use the
  // route. On an agent, it also restricts the request to the team's tasks.
  [[nodiscard]] std::optional<HttpResponse> refusal_for_team(const accounts::Route& route,
                                                             HttpRequest& head) const;
  // Decides from the head of a request whether to read its body or to refuse the request.
  [[nodiscard]] HttpServer::Admission admission(const accounts::Route& route,
                                                const HttpRequest& head);
  [[nodiscard]] bool admits_session(const accounts::Route& route, const HttpRequest& request);
  void serve(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);

  Options options_;
  // Either `lock_` or `master_store_` holds the lock of the work folder. They are declared first,
  // so that they outlive every member that writes to the folder.
  FileLock lock_;
  std::unique_ptr<MasterStore> master_store_;  // Null if the master is remote.
  Reactor reactor_;
  SessionRouter router_{reactor_.loop(), reactor_.clock()};
  SideMessages side_{reactor_};
  BatchingStore store_{reactor_};
  EventLog log_{options_.log_level};
  SecurityWatch security_watch_{reactor_, log_, options_.security, options_.store.tls};
  // The messenger also exists if the v0 protocol is off, so that it can report that to senders.
  std::unique_ptr<HttpMessenger> messenger_;
  // The master. It is not added to the event loop if the daemon uses a remote master.
  Master master_;
  EngineObserver engine_observer_{log_, master_};
  LostAgentHook lost_agents_{options_.hook.get(), master_, engine_observer_};
  PendingUpdates pending_updates_{reactor_, router_, master_, lost_agents_};
  NetworkUpkeep networks_{reactor_, log_};
  NodeId master_node_;  // The node id of the master, whether local or remote.
  std::vector<NodeId> framework_nodes_;
  std::unique_ptr<RemoteMaster> remote_master_;
  std::unique_ptr<LocalMaster> local_master_;
  accounts::OpenStreams streams_;  // The open streams of each principal. Used only with --teams.
  std::unique_ptr<accounts::AgentGate> agent_gate_;
  // The gate that authenticates requests: the agent's on an agent, the master's on a master. Null
  // without accounts.
  accounts::Gate* gate_ = nullptr;
  LocalAgents agents_;
  std::unique_ptr<NetworkLink> network_link_;   // Null if the daemon has no agents.
  std::unique_ptr<VolumeTransfers> transfers_;  // Null if the daemon has no agents.
  std::unique_ptr<AgentReporter> reporter_;     // Null if the daemon has no agents.
  std::unique_ptr<IdentityKeeper> identity_;    // Null if the master is local.
  Authenticator authenticator_;
  ModuleAuthenticator module_authenticator_{reactor_, options_.security.authenticator};
  accounts::RouteAccess access_;
  KnownSites sites_;
  DaemonPages pages_;
  DaemonCalls daemon_calls_;
  AgentApi agent_api_;
  HttpServer http_;
  LimitWatch limit_watch_{reactor_.clock(), log_, http_};
};

}  // namespace meseta
