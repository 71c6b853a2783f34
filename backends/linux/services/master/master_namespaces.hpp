// MasterNamespaces implements ClusterServices for a real master. The namespaces run only while the
// master leads, and keep their state in its registry. They run in their own thread, which is not
// started while there are no namespaces.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "backends/linux/daemon/endpoints/scheduler_endpoint.hpp"
#include "backends/linux/io/store/registry_store.hpp"
#include "backends/linux/services/master/cluster_services.hpp"
#include "backends/linux/services/master/secrets_key.hpp"

namespace meseta {

namespace accounts {
class AccountPolicy;
}

class AgentReports;
class MasterNetwork;
class SideMessages;

class MasterNamespaces final : public ClusterServices {
 public:
  // The maximum number of changes that wait for an answer.
  static constexpr std::size_t kWaitingMax = 256;

  // The referenced objects must outlive the MasterNamespaces.
  struct Options {
    Reactor& reactor;
    EventLog& log;
    const Master& master;
    SchedulerEndpoint& endpoint;
    Duration drain_timeout;
    // Returns the number of times that the master has written records to the registry.
    std::function<std::uint64_t()> record_writes;
    // Called after each write to the registry, with true if the write has succeeded. Returns false
    // if the master has resigned.
    std::function<bool(bool written)> should_continue;
    MasterNetwork& network;
    SideMessages& side;
    AgentReports& reports;
    const accounts::AccountPolicy* accounts = nullptr;  // Null in a cluster without accounts.
  };
  // A function that writes entries to the registry. It is called on another thread, possibly even
  // after end().
  using Put = std::function<Result<void>(std::span<const EntryChange>)>;

  explicit MasterNamespaces(Options options);
  ~MasterNamespaces() override;
  MasterNamespaces(const MasterNamespaces&) = delete;
  MasterNamespaces& operator=(const MasterNamespaces&) = delete;

  // Starts the namespaces when the master is elected. Call it before the engine gets the records in
  // `content`, because it updates them. It also moves the namespaces' entries out of `content`.
  void begin(RegistryContent& content, Put put, SecretsKey key);
  void end();

  [[nodiscard]] bool ready() const override { return ready_; }
  [[nodiscard]] const NamespaceViews& views() const override { return views_; }
  void watch(std::function<void()> changed) override { watchers_.push_back(std::move(changed)); }
  void change(NamespaceChange change, std::function<void(ChangeOutcome)> done) override;
  void copy(const std::string& name, const std::set<std::string>& only,
            std::function<void(Result<NamespaceCopy>)> done) override;
  void set_listings(const std::string& name, ListingProgress progress) override;

 private:
  class Tenure;

  void publish(const NamespaceViews& changed);

  Options options_;
  bool ready_ = false;
  NamespaceViews views_;
  std::vector<std::function<void()>> watchers_;
  std::shared_ptr<Tenure> tenure_;
};

}  // namespace meseta
