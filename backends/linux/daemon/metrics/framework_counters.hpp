// FrameworkCounters are the calls, events, offers and ended tasks of each framework of a master.
//
// They begin with an election, and a framework's are dropped when it is no longer remembered.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <variant>

#include "backends/linux/daemon/metrics/common_metrics.hpp"
#include "engine/base/lookup.hpp"
#include "engine/event/event.hpp"

namespace meseta {

struct FrameworkCounts {
  std::array<std::uint64_t, kKinds> messages{};  // Calls and events, by kind.
  std::array<std::uint64_t, std::variant_size_v<Operation::Content>> operations{};
  std::uint64_t offers_sent = 0;
  std::uint64_t offers_accepted = 0;
  std::uint64_t offers_declined = 0;
  TasksByState ends{};
};

class FrameworkCounters {
 public:
  // The master has handled this event.
  void count(const Event& event, std::span<const Want> wants);
  void task_ended(const StatusUpdate& status);
  // Keeps those of the latest `kept` removed frameworks.
  void forget_removed(std::size_t kept);

  // Valid until the next event.
  [[nodiscard]] const FrameworkCounts& of(FrameworkId framework) const;

 private:
  void count_record(const Record& record);
  void count_message(SessionId session, const Body& message);

  Lookup<SessionId, FrameworkId> sessions_;
  Lookup<FrameworkId, FrameworkCounts> counts_;
  std::deque<FrameworkId> removed_;  // The oldest first.
};

}  // namespace meseta
