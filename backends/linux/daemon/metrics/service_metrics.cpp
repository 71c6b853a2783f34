#include "backends/linux/daemon/metrics/service_metrics.hpp"

#include <array>
#include <optional>

#include "services/status.hpp"

namespace meseta {

void write_service_metric(std::size_t number, const std::string& space,
                          const services::ServiceStatus& service, MetricWriter& out) {
  using Value = std::optional<std::uint64_t>;
  struct Row {
    const char* name;
    const char* help;
    Value value;
  };
  std::uint64_t success = 0;
  std::uint64_t missed = 0;
  for (const services::JobRun& run : service.runs) {
    if (run.missed()) missed = (run.ended - Time{}) / seconds(1);
    if (run.ended != kTimeMax && run.failure.empty()) success = (run.ended - Time{}) / seconds(1);
  }
  const std::array<Row, kServiceMetrics> rows{{
      {"service_instances_wanted", "Instances that the service should have.",
       service.job ? Value() : service.wanted},
      {"service_instances_healthy", "Healthy instances of the service.",
       service.job ? Value() : service.healthy},
      {"service_instances_waiting", "Instances that have no place.", service.waiting},
      {"service_failed", "1 if the latest update or run has failed, else 0.",
       service.failed ? 1 : 0},
      {"job_success_timestamp_seconds", "End of the latest successful run, or 0.",
       service.job ? success : Value()},
      {"job_missed_timestamp_seconds", "The latest time of the schedule without a run, or 0.",
       service.job ? missed : Value()},
  }};
  const Row& row = rows.at(number);
  if (row.value)
    out.add({"{namespace}/{service}", row.name, row.help}, {space, service.name}, *row.value);
}

}  // namespace meseta
