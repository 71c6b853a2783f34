// FrameworkMetrics writes the metrics of one framework of the leading master. RoleMetrics sums up
// the frameworks' resources and offer filters by role.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "backends/linux/daemon/metrics/framework_counters.hpp"
#include "engine/master/view.hpp"

namespace meseta {

class FrameworkMetrics {
 public:
  // The maximum number of bytes of the framework's name that appear in a metric key.
  static constexpr std::size_t kNameMax = 256;

  // The object keeps references into the master's state, so it is valid only until the master
  // handles its next event.
  FrameworkMetrics(const Master& master, const FrameworkRecord& framework,
                   const FrameworkCounts& counts, std::uint64_t tasks_unreachable,
                   MetricWriter& out);

  // Each function in kParts writes exactly one Prometheus metric. This lets a caller write one
  // metric for all frameworks before the next metric, as MetricWriter::flush() requires.
  using Part = void (FrameworkMetrics::*)() const;
  static const std::array<Part, 8> kParts;

 private:
  void write_subscribed() const;
  void write_calls() const;
  void write_events() const;
  void write_operations() const;
  void write_offers() const;
  void write_active_tasks() const;
  void write_ended_tasks() const;
  void write_suppressed() const;

  const Master& master_;
  const FrameworkRecord& framework_;
  const FrameworkCounts& counts_;
  std::uint64_t tasks_unreachable_;
  MetricWriter& out_;
  std::string name_;
  std::string id_;
};

class RoleMetrics {
 public:
  void add(const Allocator& allocator, const FrameworkRecord& framework);
  // Writes the metrics of each role that `view` allows the reader to see.
  void write(const Allocator& allocator, const View& view, MetricWriter& out) const;

 private:
  struct Sums {
    Quantities held;
    std::uint64_t filters = 0;
  };
  std::map<Text, Sums> roles_;
};

}  // namespace meseta
