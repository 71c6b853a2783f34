#include "backends/linux/daemon/metrics/service_metrics.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "backends/linux/daemon/log/daemon_conditions.hpp"
#include "services/status.hpp"

namespace meseta {

namespace {

using MetricValue = MeasuredService::Number;
using MetricStatus = services::ServiceStatus;

struct StatusMetric {
  const char* name;
  const char* help;
  MetricValue (*value)(const MetricStatus&);
};

struct MeasuredMetric {
  const char* name;
  const char* help;
  MetricValue MeasuredService::*value;
  bool in_thousandths;
};

MetricValue metric_if(bool applies, std::uint64_t value) {
  return applies ? MetricValue(value) : std::nullopt;
}

// Returns the time, in seconds since 1970, at which the job's latest successful run ended. It also
// looks at `job.runs`, because the journal lacks the runs that ended under an earlier release.
MetricValue latest_success_of(const MetricStatus& job) {
  Time latest = job.journal.succeeded;
  for (const services::JobRun& run : job.runs) {
    if (run.ended != kTimeMax && run.failure.empty()) latest = std::max(latest, run.ended);
  }
  return metric_if(job.job, (latest - Time{}) / seconds(1));
}

MetricValue latest_miss_of(const MetricStatus& job) {
  Time latest;
  for (const services::JobRun& run : job.runs) {
    if (run.missed()) latest = run.ended;
  }
  return metric_if(job.job, (latest - Time{}) / seconds(1));
}

constexpr std::array<StatusMetric, 10> kStatusMetrics{{
    {"service_instances_wanted", "Instances that the service should have.",
     [](const MetricStatus& status) {
       return metric_if(!status.job, status.state == "finished" ? 0 : status.wanted);
     }},
    {"service_instances_healthy", "Healthy instances of the service.",
     [](const MetricStatus& status) { return metric_if(!status.job, status.healthy); }},
    {"service_instances_waiting", "Instances that are waiting to be placed.",
     [](const MetricStatus& status) { return MetricValue(status.waiting); }},
    {"service_failed", "1 if the latest update or run has failed, else 0.",
     [](const MetricStatus& status) { return MetricValue(status.failed ? 1 : 0); }},
    {"service_update_paused", "1 if an update has failed and is waiting for user action, else 0.",
     [](const MetricStatus& status) {
       return metric_if(!status.job, status.state == "paused" ? 1 : 0);
     }},
    {"service_restarts_total", "Instances that have failed.",
     [](const MetricStatus& status) { return MetricValue(status.journal.restarts); }},
    {"service_memory_kills_total", "Instances that were killed for using too much memory.",
     [](const MetricStatus& status) { return MetricValue(status.journal.memory_kills); }},
    {"job_success_timestamp_seconds", "End of the latest successful run, or 0.", latest_success_of},
    {"job_missed_timestamp_seconds", "Time of the latest scheduled run that was missed, or 0.",
     latest_miss_of},
    {"job_waiting", "1 if a run is due but has no instance, else 0.",
     [](const MetricStatus& status) {
       return metric_if(status.job, status.state == "waiting" ? 1 : 0);
     }},
}};

constexpr std::array<MeasuredMetric, kServiceMetrics - kStatusMetrics.size() - 1> kMeasuredMetrics{{
    {"service_cpus_used", "CPUs that the service's instances use.", &MeasuredService::cpus, true},
    {"service_cpus_requested", "CPUs that the service's measured instances have requested.",
     &MeasuredService::cpus_request, true},
    {"service_throttled_ratio",
     "Fraction of CPU periods in which the service's most throttled container was throttled.",
     &MeasuredService::throttled, true},
    {"service_memory_used_bytes",
     "Memory that the service's instances use, excluding the file cache.", &MeasuredService::memory,
     false},
    {"service_memory_requested_bytes",
     "Memory that the service's measured instances have requested.",
     &MeasuredService::memory_request, false},
    {"service_sidecar_restarts", "Sidecar restarts in the running instances.",
     &MeasuredService::sidecar_restarts, false},
    {"service_volume_fill_ratio", "Used fraction of the fullest volume.", &MeasuredService::fill,
     true},
}};

// Returns how many conditions there are of each kind and severity.
auto count_by_kind(const std::vector<services::ConditionStatus>& conditions) {
  std::map<std::pair<std::string, std::string>, std::uint64_t> counts;
  for (const services::ConditionStatus& one : conditions) ++counts[{one.kind, one.severity}];
  return counts;
}

}  // namespace

void write_service_metric(std::size_t number, const std::string& space,
                          const services::ServiceStatus& service,
                          const ServiceSource::Measurements& measurements, MetricWriter& out) {
  const auto add = [&](const auto& metric, auto value) {
    out.add({"{namespace}/{service}", metric.name, metric.help}, {space, service.name}, value);
  };
  if (number < kStatusMetrics.size()) {
    const StatusMetric& metric = kStatusMetrics.at(number);
    if (const MetricValue value = metric.value(service)) add(metric, *value);
    return;
  }
  if (number == kServiceMetrics - 1) {
    for (const auto& [key, count] : count_by_kind(service.conditions)) {
      out.add({"{namespace}/{service}/{kind}/{severity}", "service_conditions",
               "Conditions of this kind that the service has."},
              {space, service.name, key.first, key.second}, count);
    }
    return;
  }
  const MeasuredMetric& metric = kMeasuredMetrics.at(number - kStatusMetrics.size());
  const MetricValue value = measurements(space, service).*metric.value;
  if (!value) return;
  metric.in_thousandths ? add(metric, Quantity{static_cast<std::int64_t>(*value)})
                        : add(metric, *value);
}

void write_daemon_conditions(MetricWriter& out) {
  for (const auto& [key, count] : count_by_kind(daemon_conditions())) {
    out.add({"conditions/{kind}/{severity}", "daemon_conditions",
             "Conditions of this kind that the daemon has."},
            {key.first, key.second}, count);
  }
}

}  // namespace meseta
