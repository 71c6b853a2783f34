// MasterStore is where a master is elected and finds the registry: its work folder, or with
// `--store` ZooKeeper or etcd.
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
  // An error if another process uses the work folder, and this master cannot stand by there.
  [[nodiscard]] static Result<std::unique_ptr<MasterStore>> open(Reactor& reactor, EventLog& log,
                                                                 const DaemonOptions& options);
  MasterStore() = default;
  MasterStore(const MasterStore&) = delete;
  MasterStore& operator=(const MasterStore&) = delete;
  virtual ~MasterStore() = default;

  [[nodiscard]] virtual Election& enter(const api::MasterAddress& master) = 0;  // Once.
  // It is not claimed yet.
  [[nodiscard]] virtual std::shared_ptr<RegistryStore> registry(
      const Election::Mandate& mandate) = 0;
  virtual void claimed(const RegistryContent& content) = 0;
  // Lets another master lead. Call it when the reactor has stopped, and before that is destroyed.
  virtual void leave() = 0;
};

}  // namespace meseta
