// The metrics of services are the numbers of `meseta ps`, for the namespaces of a leading master.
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

// The sums over the instances that agents have measured. Processors and shares are in thousandths.
struct MeasuredService {
  using Number = std::optional<std::uint64_t>;

  Number cpus;
  Number cpus_request;
  Number throttled;
  Number memory;
  Number memory_request;
  Number sidecar_restarts;
  Number fill = {};  // Of its fullest volume.
};

struct ServiceSource {
  using Space = std::pair<std::string, std::string>;  // The name of a namespace, and its owner.
  using Statuses = std::map<Space, std::vector<std::shared_ptr<const services::ServiceStatus>>>;
  using Measurements =
      std::function<MeasuredService(const std::string& space, const services::ServiceStatus&)>;

  std::function<Statuses()> all = [] { return Statuses(); };
  // Also for a namespace that has ended.
  std::function<bool(const Space&, const Subject&)> shows;
  // For the statuses that all() returns at the same time.
  std::function<Measurements()> measured = [] { return Measurements(); };
};

inline constexpr std::size_t kServiceMetrics = 18;

// Adds the metric with this number, if the service has it.
void write_service_metric(std::size_t number, const std::string& space,
                          const services::ServiceStatus& service,
                          const ServiceSource::Measurements& measurements, MetricWriter& out);

// Adds a sample for each kind of condition that this process has.
void write_daemon_conditions(MetricWriter& out);

}  // namespace meseta
