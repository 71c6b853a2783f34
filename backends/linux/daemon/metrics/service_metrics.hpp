// These functions write the numbers that `meseta ps` shows as metrics, for the services in the
// namespaces of a leading master.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "engine/authorizer/subject.hpp"

namespace meseta {

namespace services {
struct ServiceStatus;
}

// The resource usage of a service, over the instances that agents have measured. CPU amounts and
// ratios (`throttled`, `fill`) are in thousandths.
struct MeasuredService {
  using Number = std::optional<std::uint64_t>;

  Number cpus;
  Number cpus_request;
  Number throttled;
  Number memory;
  Number memory_request;
  Number sidecar_restarts;
  Number fill = {};  // The used fraction of the service's fullest volume, in thousandths.
};

struct ServiceSource {
  using Space = std::pair<std::string, std::string>;  // The name of a namespace, and its owner.
  using Statuses = std::map<Space, std::vector<std::shared_ptr<const services::ServiceStatus>>>;
  using Measurements =
      std::function<MeasuredService(const std::string& space, const services::ServiceStatus&)>;

  std::function<Statuses()> all = [] { return Statuses(); };
  // Returns true if the reader may see the namespace. It also works for a namespace that has ended.
  std::function<bool(const Space&, const Subject&)> is_visible;
  // Returns a function that looks up the resource usage of a service. It must be used with the
  // statuses that all() returns at the same moment.
  std::function<Measurements()> measured = [] { return Measurements(); };
};

inline constexpr std::size_t kServiceMetrics = 18;

// Adds the service's value of the metric with the index `number`, which must be less than
// kServiceMetrics. Adds nothing if the metric does not apply to the service.
void write_service_metric(std::size_t number, const std::string& space,
                          const services::ServiceStatus& service,
                          const ServiceSource::Measurements& measurements, MetricWriter& out);

// Adds the number of conditions that this process currently has, with one sample for each kind and
// severity.
void write_daemon_conditions(MetricWriter& out);

}  // namespace meseta
