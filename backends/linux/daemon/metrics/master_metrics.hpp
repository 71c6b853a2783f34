// MasterMetrics writes the metrics of a master, except for the metrics of individual frameworks and
// their roles.
//
// A standby has the same metrics as the leader, because exporters expect that. On a standby, the
// gauges that describe the cluster are 0.
#pragma once

#include <cstdint>
#include <functional>

#include "backends/linux/daemon/metrics/master_counters.hpp"
#include "backends/linux/daemon/metrics/service_metrics.hpp"

namespace meseta {

struct MasterMetrics {
  const Master& master;
  const MasterCounters& counters;
  Duration uptime;
  Duration registry_read;  // How long it took to read the registry after the latest election.
  std::uint64_t registry_bytes = 0;
  // The number of clients that are subscribed to the operator API's events.
  std::uint64_t subscribers = 0;
  // The number of page requests that were served with the answer to an earlier request.
  std::uint64_t pages_shared = 0;
  // The number of unreachable tasks that were removed with their agents. The engine's Master does
  // not keep these tasks.
  std::uint64_t tasks_unreachable = 0;
  bool knows_leader = false;
  bool reaches_store = true;
  std::uint64_t v0_authentications = 0;
  std::function<void(MetricWriter&)> security = [](MetricWriter&) {};
  // The statuses of the services that the reader may see. write() ignores them; the metrics page
  // writes their metrics itself.
  ServiceSource::Statuses statuses{};
  ServiceSource::Measurements measurements{};

  void write(MetricWriter& out) const;
};

// The number of agents or frameworks in each connection state. `connected` includes the `active`
// ones.
struct PeerCounts {
  std::uint64_t active = 0;
  std::uint64_t connected = 0;
  std::uint64_t disconnected = 0;

  [[nodiscard]] std::uint64_t inactive() const { return connected + disconnected - active; }
};
// Counts the master's agents, except for those that are unreachable or still being admitted.
[[nodiscard]] PeerCounts count_agents(const Master& master);

}  // namespace meseta
