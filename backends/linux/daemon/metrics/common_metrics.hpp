// CommonMetrics are the metrics that both masters and agents have. This file also has helpers for
// counting messages and for building metric keys.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "engine/event/outbox.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

using TasksByState = std::array<std::uint64_t, kTaskStates>;

// The resources that always have metrics, even if their amount is zero.
inline constexpr std::array kMeteredResources{KnownName::Cpus, KnownName::Gpus, KnownName::Mem,
                                              KnownName::Disk};

struct CommonMetrics {
  std::string key;   // The prefix of the metrics' Mesos keys: `master` or `slave`.
  std::string name;  // The prefix of the metrics' Prometheus names: `master` or `agent`.
  Duration uptime;
  // The current number of tasks in each state. For a terminal state, it is the number of all tasks
  // that have ended in that state so far.
  TasksByState tasks{};
  struct Amounts {
    Quantities total;
    Quantities used;
  };
  Amounts non_revocable;
  Amounts revocable;

  // Adds these metrics to `out`, together with the machine's CPU, load and memory metrics.
  void write(MetricWriter& out) const;
};

// Counts how many messages of one kind were forwarded or applied (`valid`), and how many were
// dropped (`invalid`).
struct MessageOutcomes {
  std::uint64_t valid = 0;
  std::uint64_t invalid = 0;

  void add(bool is_valid) { ++(is_valid ? valid : invalid); }
};

// Returns true if `wants`, the actions that a component has requested, include sending a message of
// this kind.
[[nodiscard]] bool sends_kind(std::span<const Want> wants, Kind kind);

// Converts the name of an API enum value for use in a metric key, by dropping its first word and
// lowering its case. For example, `TASK_RUNNING` becomes `running`.
[[nodiscard]] std::string metric_word(std::string_view name);

}  // namespace meseta
