// Supervision is the set of checks and time limits for a running task.
//
//     started --delay-- check ... answer --interval-- check ... answer --interval-- ...
//
// What a check does (run a command, send an HTTP request or open a connection) is described in the
// task's payload, which the launcher reads. This file describes only the timing of checks and the
// meaning of their results.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/time.hpp"

namespace meseta {

// The values have the same numbers as in the Mesos API.
enum class CheckKind : std::uint8_t { None, Command, Http, Tcp };

// A status check only reports its result. A health check also causes an unhealthy task to be
// killed.
enum class CheckPurpose : std::uint8_t { Status, Health };

struct CheckTerms {
  CheckKind kind = CheckKind::None;  // None if the task has no such check.
  Duration delay;
  Duration interval;
  Duration timeout;  // The time limit for one check. 0 means no limit.

  friend bool operator==(const CheckTerms&, const CheckTerms&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("kind", self.kind);
    v("delay", self.delay);
    v("interval", self.interval);
    v("timeout", self.timeout);
  }
};

struct CheckResult {
  CheckKind kind = CheckKind::None;
  // The result of the check: the exit code for a command, the status code for HTTP, and for TCP 1
  // if the connection succeeded and 0 if not. Absent before the first result and after a timeout.
  std::optional<std::int32_t> value;

  [[nodiscard]] bool healthy() const {
    if (kind == CheckKind::Http) return value >= 200 && value < 400;
    return value == (kind == CheckKind::Tcp ? 1 : 0);
  }
  friend bool operator==(const CheckResult&, const CheckResult&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("kind", self.kind);
    v("value", self.value);
  }
};

struct Supervision {
  Duration completion_max;  // The task is killed when it has run for this long. 0 means no limit.
  CheckTerms status;
  CheckTerms health;
  // For this long after the task's start, failed health checks are ignored unless the task has
  // already been healthy.
  Duration health_grace;
  // The number of consecutive failed health checks after which the task is killed.
  std::uint32_t failures_max = 0;

  [[nodiscard]] const CheckTerms& check(CheckPurpose purpose) const {
    return purpose == CheckPurpose::Health ? health : status;
  }
  friend bool operator==(const Supervision&, const Supervision&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("completion_max", self.completion_max);
    v("status", self.status);
    v("health", self.health);
    v("health_grace", self.health_grace);
    v("failures_max", self.failures_max);
  }
};

}  // namespace meseta
