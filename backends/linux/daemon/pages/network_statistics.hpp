// Network statistics are the keys for the traffic of containers, in pages and metrics.
#pragma once

#include <map>
#include <string>

#include "backends/linux/containers/common/network_usage.hpp"
#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// The `net_` fields of Mesos' ResourceStatistics, into an open object.
void write_network_statistics(const NetworkUsage& usage, JsonWriter& json);

// Measures networks, and adds their numbers as `containers/ID/net_...`.
// `networks`: paths of namespaces by the id of their container.
void write_network_metrics(const std::map<std::string, std::string>& networks, MetricWriter& out);

}  // namespace meseta
