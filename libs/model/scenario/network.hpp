// NetworkSpec describes the network and the clocks of simulated processes. CostSpec describes how
// much time the processes need to handle messages.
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

  // The rate at which each session breaks at random, in thousandths of a break per hour.
  std::int64_t session_breaks_per_hour_milli = 0;
  // The longest time until both ends notice that a session has broken.
  Duration break_detected_within = seconds(1);

  // The limits on how far a process's clock can be offset and how fast it can drift. Both limits
  // apply in either direction.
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

// The simulated time that it takes to process messages. Each process handles one message at a time.
// Every message takes the time `receive`. A message that is not dropped also takes the time that
// `handle` lists for its type.
struct CostSpec {
  struct PerType {
    std::string type;  // The kName of the message type, such as run_task.
    Duration cost;

    friend bool operator==(const PerType&, const PerType&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("type", self.type);
      v("cost", self.cost);
    }
  };

  // The additional time that a master needs for one type of message, taken from a measured profile.
  struct OfMaster {
    std::string type;
    Duration base;
    Duration per_item;  // The time added for each item in the message, such as a task or an offer.
    Duration per_1000_agents;  // The time added for every 1,000 agents in the cluster.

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
  std::vector<PerType> handle;  // The message types that have a cost, sorted by type.
  std::uint32_t inbox_max = 1'000'000;
  std::uint32_t inbox_per_session_max = 1'000'000;
  std::vector<OfMaster> master;  // The additional costs on masters, sorted by message type.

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
