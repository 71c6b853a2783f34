// FrameworkCounters counts the calls, events, offers and ended tasks of each framework of a master.
//
// All counts restart at zero with each election. A removed framework's counts are dropped when the
// master stops listing it among the completed frameworks.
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
  // The number of the framework's calls and events, indexed by message kind.
  std::array<std::uint64_t, kKinds> messages{};
  std::array<std::uint64_t, std::variant_size_v<Operation::Content>> operations{};
  std::uint64_t offers_sent = 0;
  std::uint64_t offers_accepted = 0;
  std::uint64_t offers_declined = 0;
  TasksByState ends{};
};

class FrameworkCounters {
 public:
  // Updates the counts after the master has handled `event` and requested the actions in `wants`.
  void count(const Event& event, std::span<const Want> wants);
  void task_ended(const StatusUpdate& status);
  // Drops the counts of removed frameworks, except for the `kept` most recently removed ones.
  void forget_removed(std::size_t kept);

  // Returns the framework's counts, which are all zero for an unknown framework. The reference is
  // valid until the master handles its next event.
  [[nodiscard]] const FrameworkCounts& of(FrameworkId framework) const;

 private:
  void count_record(const Record& record);
  void count_message(SessionId session, const Body& message);

  Lookup<SessionId, FrameworkId> sessions_;
  Lookup<FrameworkId, FrameworkCounts> counts_;
  // The removed frameworks whose counts are still kept, the oldest first.
  std::deque<FrameworkId> removed_;
};

}  // namespace meseta
