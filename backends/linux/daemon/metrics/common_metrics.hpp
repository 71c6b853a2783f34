// Common metrics are those that masters and agents both have, and the words in their keys.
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

// The resources that have metrics even if there are none of them.
inline constexpr std::array kMeteredResources{KnownName::Cpus, KnownName::Gpus, KnownName::Mem,
                                              KnownName::Disk};

struct CommonMetrics {
  std::string key;   // What their keys begin with: `master` or `slave`.
  std::string name;  // What their names begin with: `master` or `agent`.
  Duration uptime;
  TasksByState tasks{};  // The present number, or for a terminal state all so far.
  struct Amounts {
    Quantities total;
    Quantities used;
  };
  Amounts lasting;
  Amounts revocable;

  // Adds these and the metrics of the computer.
  void write(MetricWriter& out) const;
};

// How many messages of a kind were passed on or applied, and how many were dropped.
struct MessageOutcomes {
  std::uint64_t valid = 0;
  std::uint64_t invalid = 0;

  void add(bool is_valid) { ++(is_valid ? valid : invalid); }
};

// Whether a component wants to send a message of this kind.
[[nodiscard]] bool sends_kind(std::span<const Want> wants, Kind kind);

// A name of the API in lower case, without its first word: `TASK_RUNNING` is `running`.
[[nodiscard]] std::string metric_word(std::string_view name);

}  // namespace meseta
