// MasterSources is what the operator API shows.
#pragma once

#include "backends/linux/daemon/pages/master_reader.hpp"

namespace meseta {

struct MasterSources {
  const Master& master;
  MasterHistory& master_history;  // Also the source of events.
  const DaemonInfo& info;
  api::MasterAddress address;
  Time started;
  Duration heartbeat_interval;
  Duration stalled_max;  // Of a subscriber that does not read. Checked with each heartbeat.

  [[nodiscard]] MasterReader read_as(const Subject& client) const {
    return {master, master_history, info, client};
  }
};

}  // namespace meseta
