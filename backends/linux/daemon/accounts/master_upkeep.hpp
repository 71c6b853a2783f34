// MasterUpkeep is what a master of `meseta init` or `join` does for its own machine, whether it
// leads or not: it renews its certificates, backs up the registry, keeps its etcd small, and
// reserves disk space for its etcd.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta::accounts {

class MasterUpkeep {
 public:
  static constexpr std::int64_t kBackupSeconds = 3'600;
  static constexpr std::size_t kBackupsMax = 48;

  struct Options {
    MachineFolder folder;
    MachineRecord record;
    StoreAccess store;
    std::string work;  // Has the registry, if there is no store.
  };

  // It must outlive the run of the reactor.
  MasterUpkeep(Reactor& reactor, EventLog& log, Options options);

  void write(MetricWriter& out) const;
  // Returns the version of the cluster's etcd, or an empty text if it is not known.
  [[nodiscard]] const std::string& etcd_version() const { return etcd_version_; }

 private:
  struct Round;

  void look();
  void look_at_etcd();

  Reactor& reactor_;
  EventLog& log_;
  const Options options_;
  std::int64_t backup_at_ = 0;
  std::string etcd_version_;
  Names failures_;  // Of the latest round, so that each is logged once.
};

}  // namespace meseta::accounts
