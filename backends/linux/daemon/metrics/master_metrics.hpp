// MasterMetrics are the metrics of a master, but for those of single frameworks and their roles.
//
// A standby has the same ones as the leader, as exporters expect. Its gauges of the cluster are 0.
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
  Duration registry_read;  // How long it took at the latest election.
  std::uint64_t registry_bytes = 0;
  std::uint64_t subscribers = 0;        // Of the operator API's events.
  std::uint64_t pages_shared = 0;       // Requests that got the answer to an earlier one.
  std::uint64_t tasks_unreachable = 0;  // The master itself does not keep them.
  bool knows_leader = false;
  bool reaches_store = true;
  std::uint64_t v0_authentications = 0;
  std::function<void(MetricWriter&)> security = [](MetricWriter&) {};
  ServiceSource::Statuses statuses{};  // That the reader may see. write() leaves them to the page.
  ServiceSource::Measurements measurements{};

  void write(MetricWriter& out) const;
};

// Agents or frameworks by their connection. Active ones are connected, too.
struct PeerCounts {
  std::uint64_t active = 0;
  std::uint64_t connected = 0;
  std::uint64_t disconnected = 0;

  [[nodiscard]] std::uint64_t inactive() const { return connected + disconnected - active; }
};
[[nodiscard]] PeerCounts count_agents(const Master& master);  // Without unreachable ones.

}  // namespace meseta
