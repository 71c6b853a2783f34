// MasterSources bundles the data sources and settings from which the operator API builds its
// answers.
#pragma once

#include "backends/linux/daemon/pages/master_reader.hpp"

namespace meseta {

struct MasterSources {
  const Master& master;
  // The master's history, which is also the source of the events for subscribers.
  MasterHistory& master_history;
  const DaemonInfo& info;
  api::MasterAddress address;
  Time started;
  Duration heartbeat_interval;
  // How long a subscriber may go without reading before it is disconnected. This is checked at each
  // heartbeat.
  Duration stalled_max;

  [[nodiscard]] MasterReader read_as(const Subject& client) const {
    return {master, master_history, info, client};
  }
};

}  // namespace meseta
