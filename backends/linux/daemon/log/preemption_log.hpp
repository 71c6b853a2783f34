// PreemptionLog logs a master's victims, dropped holds, and settings that have no effect.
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
  // In each period a capped priority is logged once for a framework and role, and for so many.
  static constexpr Duration kCappedPeriod = minutes(10);
  static constexpr std::size_t kCappedMax = 100;

  PreemptionLog(EventLog& log, const Master& master) : log_(log), master_(master) {}

  void handled(const Handled& what, std::span<const Want> wants);

 private:
  void log_election();
  void log_demand(const Handled& what);
  void log_sent(const Body& message, Time now);
  void log_victim(const KillTask& kill);
  // An empty role is the framework's default.
  void log_capped(FrameworkId id, const Text& role, std::optional<Priority> asked, Time now);

  EventLog& log_;
  const Master& master_;
  Epoch epoch_;
  std::uint64_t holds_dropped_ = 0;
  std::set<std::pair<FrameworkId, Text>> capped_;
  Time capped_until_;
};

}  // namespace meseta
