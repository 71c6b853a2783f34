// The metrics page of a master is /metrics/snapshot or /metrics. Each framework has some sixty
// metrics, so it is written in parts. Frameworks and roles that the reader may not see are left
// out. Only the snapshot has completed frameworks: for Prometheus they would look disconnected.
#pragma once

#include <optional>
#include <string_view>

#include "backends/linux/daemon/metrics/master_metrics.hpp"
#include "backends/linux/daemon/pages/master_history.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// None if the path is not that of a metrics page.
[[nodiscard]] std::optional<MetricFormat> metric_format_of(std::string_view path);

[[nodiscard]] HttpResponse metrics_page(const MasterMetrics& metrics, const MasterHistory& history,
                                        MetricFormat format, const Subject& reader,
                                        const Clock& clock);

}  // namespace meseta
