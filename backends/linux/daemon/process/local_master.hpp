// LocalMaster is the master of a daemon, with its HTTP endpoints and its part in the election.
//
// The master exists all the time, but its registry is open only while it leads: at other times
// another master writes to it, which may be of another version.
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
  // All arguments must outlive it.
  LocalMaster(const DaemonServices& services, const DaemonOptions& options, Master& master,
              MasterStore& store, DaemonPages& pages, DaemonCalls& daemon_calls);
  ~LocalMaster();

  [[nodiscard]] NodeId node() const { return node_; }
  [[nodiscard]] MasterStatus status() const;
  void write_upkeep(MetricWriter& out) const;

  // Takes part in the election. `elected` is called with each epoch in which this master leads.
  [[nodiscard]] Result<void> run(std::function<void(Epoch)> elected);

  // For a master with the folder of a machine, before run().
  [[nodiscard]] Result<void> add_accounts();
  [[nodiscard]] accounts::MasterGate* gate() const { return gate_.get(); }  // Null without them.
  // The refusal of the gate. A standby may not know a new login yet, and leaves it to the leader.
  [[nodiscard]] std::optional<HttpResponse> admit(const accounts::Route& route, HttpRequest& head);

  void disconnect_agents(const std::string& principal) {
    endpoints_.agents().disconnect(principal);
  }

  [[nodiscard]] const MasterEndpoints& endpoints() const { return endpoints_; }
  [[nodiscard]] MasterNetwork& network() const { return *network_; }
  // False if the path is not one of the master's endpoints.
  [[nodiscard]] bool handle(const accounts::Route& route, const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);
  // Redirects requests that only the leader can answer. False if this master can answer it.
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
  [[nodiscard]] bool goes_on(bool written);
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
  std::shared_ptr<Claim> claim_;  // Between prepare() and lead().
  std::string address_;           // HOST:PORT, where clients are redirected to.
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
  std::unique_ptr<V0Schedulers> v0_;           // Null if that protocol is off.
  std::unique_ptr<WhitelistWatch> whitelist_;  // Null if the whitelist never changes.
  std::shared_ptr<UsageRecorder> usage_;       // Null without a folder for it.
  std::function<void(Epoch)> elected_;
  Duration registry_read_;
  bool deposed_ = false;  // The engine may not know it yet.
};

}  // namespace meseta
