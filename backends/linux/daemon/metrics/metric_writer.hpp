// MetricWriter writes the metrics of a process as text, in the format of Mesos (Snapshot) or of
// Prometheus.
//
//     out.add({"master/tasks_{state}", "master_tasks", "Tasks."}, {"running"}, 3);
//
//     Snapshot      {"master/tasks_running": 3}
//     Prometheus    # HELP meseta_master_tasks Tasks.
//                   # TYPE meseta_master_tasks gauge
//                   meseta_master_tasks{state="running"} 3
//
// Each metric is thus described only once, and both formats show the same numbers.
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
  // The metric's key in the Mesos format. A name in braces is a label, which is replaced by its
  // value.
  std::string_view key;
  // The metric's Prometheus name, without the prefix `meseta_`. A name that ends in `_total` makes
  // the metric a counter. If the name is empty, the metric is left out of the Prometheus format.
  std::string_view name;
  std::string_view help;
};

// The values of a metric's labels, in the order in which the labels appear in its key. A value may
// contain arbitrary bytes.
using MetricLabels = std::initializer_list<std::string_view>;

// Returns `key` with each label in braces replaced by the corresponding value in `labels`.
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
  // Adds a duration. It is written in seconds in the Prometheus format, and as a multiple of `unit`
  // in the snapshot format.
  void add(const Metric& metric, MetricLabels labels, Duration value, Duration unit);
  // Adds timing statistics. In the Prometheus format they are a summary. The snapshot format has
  // the keys KEY, KEY/p50 and so on, in milliseconds.
  void add(const Metric& metric, const Timings& timings);

  // Appends to `text` the metrics that were added since the last flush. Prometheus requires all
  // samples of a metric to be adjacent. So the caller may add more samples of a metric after this
  // call only if it was the only metric in this flush.
  void flush(std::string& text);
  // Appends the remaining metrics to `text`, and ends the document.
  void finish(std::string& text);

 private:
  struct Family {
    std::string head;  // The metric's `# HELP` and `# TYPE` lines.
    std::string samples;
  };

  void add_number(const Metric& metric, MetricLabels labels, const std::string& number);
  [[nodiscard]] std::string& samples_of(const Metric& metric, std::string_view type);

  MetricFormat format_;
  std::string snapshot_;
  JsonWriter json_{snapshot_};
  // The Prometheus metrics that have not been flushed yet, keyed by name.
  std::map<std::string, Family, std::less<>> families_;
  // The name of the metric that was flushed last. Its `# HELP` and `# TYPE` lines must not be
  // repeated.
  std::string flushed_;
};

}  // namespace meseta
