// These functions serve a master's metrics pages, /metrics/snapshot and /metrics. Each framework
// has about sixty metrics, so a page is written in parts. Frameworks and roles that the reader may
// not see are left out. Only /metrics/snapshot includes completed frameworks, because in Prometheus
// they would look like disconnected frameworks.
#pragma once

#include <optional>
#include <string_view>

#include "backends/linux/daemon/metrics/master_metrics.hpp"
#include "backends/linux/daemon/pages/master_history.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// Returns the format of the metrics page at `path`, or nullopt if `path` is not a metrics page.
[[nodiscard]] std::optional<MetricFormat> metric_format_of(std::string_view path);

[[nodiscard]] HttpResponse metrics_page(const MasterMetrics& metrics, const MasterHistory& history,
                                        MetricFormat format, const Subject& reader,
                                        const Clock& clock);

}  // namespace meseta
