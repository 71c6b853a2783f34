// FrameworkMetrics are the metrics of one framework of the leading master, and RoleMetrics are
// their sums by role.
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
  static constexpr std::size_t kNameMax = 256;  // Bytes of the framework's name in each key.

  // It is valid until the master's next event.
  FrameworkMetrics(const Master& master, const FrameworkRecord& framework,
                   const FrameworkCounts& counts, std::uint64_t tasks_unreachable,
                   MetricWriter& out);

  // Each of them adds one metric of Prometheus. See MetricWriter::flush().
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
  // Leaves out the roles that the reader may not see.
  void write(const Allocator& allocator, const View& view, MetricWriter& out) const;

 private:
  struct Sums {
    Quantities held;
    std::uint64_t filters = 0;
  };
  std::map<Text, Sums> roles_;
};

}  // namespace meseta
