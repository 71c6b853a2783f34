// MasterUpkeep does the periodic maintenance of a master that was set up by `meseta init` or
// `meseta join`, whether or not the master is the leader. It renews the master's certificates,
// backs up the registry, defragments the local etcd, and reserves disk space for that etcd.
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
    // The master's work folder. It holds the registry unless `store` names a remote store.
    std::string work;
  };

  // The object must stay alive for as long as the reactor runs.
  MasterUpkeep(Reactor& reactor, EventLog& log, Options options);

  void write(MetricWriter& out) const;
  // Returns the version of the cluster's etcd, or an empty text if it is not known.
  [[nodiscard]] const std::string& etcd_version() const { return etcd_version_; }

 private:
  struct Round;

  void run_round();
  void check_etcd();

  Reactor& reactor_;
  EventLog& log_;
  const Options options_;
  std::int64_t backup_at_ = 0;
  std::string etcd_version_;
  // The errors of the latest round. They are kept so that a repeated error is logged only once.
  Names failures_;
};

}  // namespace meseta::accounts
