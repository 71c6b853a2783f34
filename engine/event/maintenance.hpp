// MaintenanceWindow is a time in which operators take machines down for maintenance.
#pragma once

#include <compare>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/base/visit_since.hpp"

namespace meseta {

// An agent runs on the machine if it has the same hostname and ip. One of them may be empty.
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
  Duration duration;  // 0 if unknown.

  [[nodiscard]] bool empty() const { return start == kTimeMax; }  // No downtime is planned.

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
  bool drains = false;  // The agent is being drained. Its tasks are killed at the start.

  // A drain has a duration only if its grace period has a bound. Then `at_least` does not delay it.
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
