// PreemptionLog logs the tasks that a master preempts, the holds on resources that it drops, and
// preemption settings that have no effect.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <utility>

#include "backends/linux/daemon/log/event_log.hpp"
#include "engine/loop/dispatcher.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class PreemptionLog {
 public:
  // Within one period, the warning that a requested priority was capped is logged once for each
  // pair of framework and role, and for at most kCappedMax pairs.
  static constexpr Duration kCappedPeriod = minutes(10);
  static constexpr std::size_t kCappedMax = 100;

  PreemptionLog(EventLog& log, const Master& master) : log_(log), master_(master) {}

  void handled(const Handled& what, std::span<const Want> wants);

 private:
  void log_election();
  void log_demand(const Handled& what);
  void log_sent(const Body& message, Time now);
  void log_victim(const KillTask& kill);
  // Logs a warning if `asked` is above the highest priority that the role allows. An empty `role`
  // means the framework's default role.
  void log_capped(FrameworkId id, const Text& role, std::optional<Priority> asked, Time now);

  EventLog& log_;
  const Master& master_;
  Epoch epoch_;
  std::uint64_t holds_dropped_ = 0;
  std::set<std::pair<FrameworkId, Text>> capped_;
  Time capped_until_;
};

}  // namespace meseta
