// MasterNamespaces are the ClusterServices of a real master: they exist while it leads, and have
// their state in its registry. A master without namespaces starts no thread for them.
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
  static constexpr std::size_t kWaitingMax = 256;  // Changes that are not answered yet.

  // What it refers to must outlive it.
  struct Options {
    Reactor& reactor;
    EventLog& log;
    const Master& master;
    SchedulerEndpoint& endpoint;
    Duration drain_timeout;
    std::function<std::uint64_t()> record_writes;  // How many the master has made.
    // After each write. If it is false, the master has resigned.
    std::function<bool(bool written)> goes_on;
    MasterNetwork& network;
    SideMessages& side;
    AgentReports& reports;
    const accounts::AccountPolicy* accounts = nullptr;  // Null in a cluster without accounts.
  };
  // It is called in another thread, also after end().
  using Put = std::function<Result<void>(std::span<const EntryChange>)>;

  explicit MasterNamespaces(Options options);
  ~MasterNamespaces() override;
  MasterNamespaces(const MasterNamespaces&) = delete;
  MasterNamespaces& operator=(const MasterNamespaces&) = delete;

  // The master is elected, and gets these records next. It takes its own entries out.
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
