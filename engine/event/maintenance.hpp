// MaintenanceWindow is a period during which operators take machines down for maintenance.
#pragma once

#include <compare>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/base/visit_since.hpp"

namespace meseta {

// Identifies a machine. An agent runs on the machine if the agent has the same hostname and IP
// address. Either field may be empty, but not both.
struct Machine {
  Text hostname;
  Text ip;
  friend auto operator<=>(const Machine&, const Machine&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("hostname", self.hostname);
    v("ip", self.ip);
  }
};

// The planned downtime of a machine or an agent.
struct Unavailability {
  Time start = kTimeMax;
  Duration duration;  // The length of the downtime, or 0 if it is unknown.

  // Returns true if no downtime is planned.
  [[nodiscard]] bool empty() const { return start == kTimeMax; }

  friend bool operator==(const Unavailability&, const Unavailability&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("start", self.start);
    v("duration", self.duration);
  }
};

struct MaintenanceWindow {
  std::vector<Machine> machines;
  Unavailability unavailability;
  friend bool operator==(const MaintenanceWindow&, const MaintenanceWindow&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("machines", self.machines);
    v("unavailability", self.unavailability);
  }
};

// Asks a framework to release its resources on an agent before the agent's downtime.
struct InverseOffer {
  OfferId id;
  AgentId agent;
  Unavailability unavailability;
  // True if the reason is a drain of the agent. The framework's tasks there are then killed at
  // `unavailability.start`.
  bool drains = false;

  // Returns true for a drain for which the operator has limited the grace period. Only such a drain
  // has a duration in `unavailability`. A service's `at_least` does not delay a forced drain.
  [[nodiscard]] bool forced() const { return drains && unavailability.duration > Duration{}; }
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("id", self.id);
    v("agent", self.agent);
    v("unavailability", self.unavailability);
    visit_since(12, v, "drains", self.drains);
  }
};

}  // namespace meseta
