// NetworkSpec is the network and the clocks of simulated processes. CostSpec is the time that they
// need to handle messages.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/event/fields.hpp"
#include "model/workload/distribution.hpp"

namespace meseta {

struct NetworkSpec {
  Distribution latency = Distribution::uniform(microseconds(500), microseconds(1500));

  // How often a session breaks at random, in thousandths of a break per hour.
  std::int64_t session_breaks_per_hour_milli = 0;
  Duration break_detected_within = seconds(1);  // Longest time until both ends know.

  // Largest offset and drift of the clock of a process, in both directions.
  Duration clock_offset_max;
  std::uint32_t clock_drift_ppm_max = 0;

  friend bool operator==(const NetworkSpec&, const NetworkSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("latency", self.latency);
    v("session_breaks_per_hour_milli", self.session_breaks_per_hour_milli);
    v("break_detected_within", self.break_detected_within);
    v("clock_offset_max", self.clock_offset_max);
    v("clock_drift_ppm_max", self.clock_drift_ppm_max);
  }
};

// Each process handles one message at a time. A message costs `receive`, and the cost of its type
// if it is not dropped.
struct CostSpec {
  struct PerType {
    std::string type;  // kName of the message, such as run_task.
    Duration cost;

    friend bool operator==(const PerType&, const PerType&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("type", self.type);
      v("cost", self.cost);
    }
  };

  // What a message costs a master besides, from a profile.
  struct OfMaster {
    std::string type;
    Duration base;
    Duration per_item;         // For each task, offer or the like that the message names.
    Duration per_1000_agents;  // Of the cluster.

    friend bool operator==(const OfMaster&, const OfMaster&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("type", self.type);
      v("base", self.base);
      v("per_item", self.per_item);
      v("per_1000_agents", self.per_1000_agents);
    }
  };

  Duration receive;
  std::vector<PerType> handle;  // Types with a cost, sorted.
  std::uint32_t inbox_max = 1'000'000;
  std::uint32_t inbox_per_session_max = 1'000'000;
  std::vector<OfMaster> master;  // Sorted by type.

  friend bool operator==(const CostSpec&, const CostSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("receive", self.receive);
    v("handle", self.handle);
    v("inbox_max", self.inbox_max);
    v("inbox_per_session_max", self.inbox_per_session_max);
    visit_since(10, v, "master", self.master);
  }
};

}  // namespace meseta
