// The metrics of services are the numbers of `meseta ps`, for the namespaces of a leading master.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "engine/authorizer/subject.hpp"

namespace meseta {

namespace services {
struct ServiceStatus;
}

struct ServiceSource {
  using Space = std::pair<std::string, std::string>;  // The name of a namespace, and its owner.
  using Statuses = std::map<Space, std::vector<std::shared_ptr<const services::ServiceStatus>>>;

  std::function<Statuses()> all = [] { return Statuses(); };
  // Also for a namespace that has ended.
  std::function<bool(const Space&, const Subject&)> shows;
};

inline constexpr std::size_t kServiceMetrics = 6;

// Adds the metric with this number, if the service has it.
void write_service_metric(std::size_t number, const std::string& space,
                          const services::ServiceStatus& service, MetricWriter& out);

}  // namespace meseta
