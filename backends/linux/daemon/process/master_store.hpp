// MasterStore gives a master its election and its registry. Both are in the master's work folder
// or, with `--store`, in ZooKeeper or etcd.
#pragma once

#include <memory>

#include "api/scheduler.hpp"
#include "backends/linux/daemon/election/election.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

class MasterStore {
 public:
  // Opens the store that `options` select. Returns an error if another process uses the work folder
  // and this master cannot wait there as a standby.
  [[nodiscard]] static Result<std::unique_ptr<MasterStore>> open(Reactor& reactor, EventLog& log,
                                                                 const DaemonOptions& options);
  MasterStore() = default;
  MasterStore(const MasterStore&) = delete;
  MasterStore& operator=(const MasterStore&) = delete;
  virtual ~MasterStore() = default;

  // Returns the election in which the master takes part. Call it only once.
  [[nodiscard]] virtual Election& enter(const api::MasterAddress& master) = 0;
  // Returns the registry, which the caller must still claim.
  [[nodiscard]] virtual std::shared_ptr<RegistryStore> registry(
      const Election::Mandate& mandate) = 0;
  virtual void claimed(const RegistryContent& content) = 0;
  // Leaves the election, so that another master can lead. Call it after the reactor has stopped,
  // and before the reactor is destroyed.
  virtual void leave() = 0;
};

}  // namespace meseta
