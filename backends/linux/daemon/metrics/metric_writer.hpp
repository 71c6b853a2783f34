// MetricWriter is the text of a process's metrics, in the format of Mesos or of Prometheus.
//
//     out.add({"master/tasks_{state}", "master_tasks", "Tasks."}, {"running"}, 3);
//
//     Snapshot      {"master/tasks_running": 3}
//     Prometheus    # HELP meseta_master_tasks Tasks.
//                   # TYPE meseta_master_tasks gauge
//                   meseta_master_tasks{state="running"} 3
//
// So a metric is described once, and both formats have the same numbers.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>

#include "backends/linux/daemon/metrics/timings.hpp"
#include "engine/resources/quantity.hpp"
#include "text/json_writer.hpp"

namespace meseta {

enum class MetricFormat : std::uint8_t { Snapshot, Prometheus };

[[nodiscard]] std::string media_type_of(MetricFormat format);

struct Metric {
  std::string_view key;  // Names in braces are labels.
  // For Prometheus, without `meseta_`. That of a counter ends in `_total`. Empty: it is left out.
  std::string_view name;
  std::string_view help;
};

// The values of a metric's labels, in the order of its key. They can be any bytes.
using MetricLabels = std::initializer_list<std::string_view>;

// The key with these values in place of its labels.
[[nodiscard]] std::string filled_key(std::string_view key, MetricLabels labels);

class MetricWriter {
 public:
  explicit MetricWriter(MetricFormat format);
  MetricWriter(const MetricWriter&) = delete;
  MetricWriter& operator=(const MetricWriter&) = delete;

  [[nodiscard]] MetricFormat format() const { return format_; }

  void add(const Metric& metric, MetricLabels labels, std::uint64_t value);
  void add(const Metric& metric, MetricLabels labels, Quantity value);
  void add_ratio(const Metric& metric, MetricLabels labels, Quantity part, Quantity whole);
  // Prometheus gets seconds, and the snapshot multiples of `unit`.
  void add(const Metric& metric, MetricLabels labels, Duration value, Duration unit);
  // For Prometheus it is a summary. The snapshot has KEY, KEY/p50 and so on, in milliseconds.
  void add(const Metric& metric, const Timings& timings);

  // Appends what was added since the last call. Prometheus wants the samples of a metric in a row,
  // so a metric can go on after this call only if it was added alone.
  void flush(std::string& text);
  void finish(std::string& text);  // Appends the rest.

 private:
  struct Family {
    std::string head;  // The lines HELP and TYPE.
    std::string samples;
  };

  void add_number(const Metric& metric, MetricLabels labels, const std::string& number);
  [[nodiscard]] std::string& samples_of(const Metric& metric, std::string_view type);

  MetricFormat format_;
  std::string snapshot_;
  JsonWriter json_{snapshot_};
  std::map<std::string, Family, std::less<>> families_;  // By name.
  std::string flushed_;                                  // The name of the latest one.
};

}  // namespace meseta
