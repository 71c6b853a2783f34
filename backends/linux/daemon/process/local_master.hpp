// LocalMaster is the master of a daemon, with its HTTP endpoints and its part in the election.
//
// The master object always exists, but it has the registry open only while it leads. At other times
// another master, possibly of a different version, writes to the registry.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/daemon/election/election.hpp"
#include "backends/linux/daemon/pages/daemon_info.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"
#include "backends/linux/daemon/process/master_endpoints.hpp"
#include "backends/linux/daemon/process/master_store.hpp"
#include "backends/linux/daemon/process/whitelist_watch.hpp"
#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta {

class MasterCandidate;
class MasterNamespaces;
class AgentReports;
class MasterNetwork;
class MasterUse;
class MetricWriter;
class ReadinessWatch;
class ServicesEndpoint;
class UsageRecorder;
class V0Schedulers;
namespace accounts {
class MasterGate;
}

class LocalMaster {
 public:
  // All arguments must outlive this object.
  LocalMaster(const DaemonServices& services, const DaemonOptions& options, Master& master,
              MasterStore& store, DaemonPages& pages, DaemonCalls& daemon_calls);
  ~LocalMaster();

  [[nodiscard]] NodeId node() const { return node_; }
  [[nodiscard]] MasterStatus status() const;
  void write_upkeep_metrics(MetricWriter& out) const;

  // Enters the election. `elected` is called with the new epoch each time this master becomes the
  // leader.
  [[nodiscard]] Result<void> run(std::function<void(Epoch)> elected);

  // Enables accounts. Call it before run(), if the master has a machine folder.
  [[nodiscard]] Result<void> add_accounts();
  // Returns the gate that authenticates requests, or null in a cluster without accounts.
  [[nodiscard]] accounts::MasterGate* gate() const { return gate_.get(); }
  // Passes the request through the gate, and returns the refusal, if any. For a route that needs
  // the leader, a standby returns a redirect instead, because it may not know a new login yet.
  [[nodiscard]] std::optional<HttpResponse> admit(const accounts::Route& route, HttpRequest& head);

  void disconnect_agents(const std::string& principal) {
    endpoints_.agents().disconnect(principal);
  }

  [[nodiscard]] const MasterEndpoints& endpoints() const { return endpoints_; }
  [[nodiscard]] MasterNetwork& network() const { return *network_; }
  // Serves the request and returns true, or returns false if the path is not one of the master's
  // endpoints.
  [[nodiscard]] bool handle(const accounts::Route& route, const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);
  // If this master is a standby and only the leader can answer the request, redirects the client
  // and returns true. Returns false if this master can answer the request.
  [[nodiscard]] bool redirect(const accounts::Route& route, const HttpRequest& request,
                              const std::shared_ptr<HttpExchange>& exchange);

 private:
  struct Claim {
    std::shared_ptr<RegistryStore> registry;
    std::weak_ptr<const void> lock;
    Time begun;
    Result<RegistryContent> content;
  };

  [[nodiscard]] std::function<void()> prepare(const Election::Mandate& mandate);
  [[nodiscard]] Result<Election::Tenure> lead();
  [[nodiscard]] bool should_continue(bool written);
  [[nodiscard]] std::vector<std::string> masters_and_store() const;
  [[nodiscard]] HttpResponse report_page(const accounts::Route& route,
                                         const HttpRequest& request) const;
  void add_network();
  void add_namespaces();
  void add_v0_schedulers();
  void step_down();

  DaemonServices services_;
  const DaemonOptions& options_;
  Master& master_;
  MasterStore& store_;
  Election& election_;
  // The claim of the registry that is in progress. It is set only between prepare() and lead().
  std::shared_ptr<Claim> claim_;
  // The HOST:PORT to which other masters redirect clients while this master leads.
  std::string address_;
  std::unique_ptr<MasterCandidate> candidate_;
  accounts::RouteAccess access_;
  NodeId node_;
  MasterEndpoints endpoints_;
  std::unique_ptr<MasterNetwork> network_;
  std::unique_ptr<AgentReports> reports_;
  std::unique_ptr<MasterNamespaces> namespaces_;
  std::unique_ptr<MasterUse> use_;
  std::unique_ptr<ServicesEndpoint> services_api_;
  std::unique_ptr<accounts::MasterGate> gate_;
  std::unique_ptr<ReadinessWatch> readiness_;
  std::unique_ptr<V0Schedulers> v0_;           // Null if the v0 protocol is off.
  std::unique_ptr<WhitelistWatch> whitelist_;  // Null if the whitelist never changes.
  std::shared_ptr<UsageRecorder> usage_;       // Null if no folder for usage records is configured.
  std::function<void(Epoch)> elected_;
  Duration registry_read_;
  // True once the election has deposed this master, even if the engine has not yet handled that
  // event.
  bool deposed_ = false;
};

}  // namespace meseta
