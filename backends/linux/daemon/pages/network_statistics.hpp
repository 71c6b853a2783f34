// These functions write the network traffic statistics of containers, for pages and for metrics.
#pragma once

#include <map>
#include <string>

#include "backends/linux/containers/common/network_usage.hpp"
#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// Writes the `net_` fields of Mesos' ResourceStatistics into the JSON object that is currently
// open.
void write_network_statistics(const NetworkUsage& usage, JsonWriter& json);

// Measures the containers' networks, and adds the results as metrics named `containers/ID/net_...`.
// `networks` maps each container's id to the path of its network namespace.
void write_network_metrics(const std::map<std::string, std::string>& networks, MetricWriter& out);

}  // namespace meseta
