// A TimeZone is a yearly rule for the offset from UTC, in the form of the variable TZ of POSIX with
// the extensions of RFC 8536.
//
//     CET-1CEST,M3.5.0,M10.5.0/3      +1 h, and +2 h between the last Sundays of March and October
//
// It reads no file, so all masters and the simulator compute the same times.
#pragma once

#include <optional>
#include <string_view>

#include "services/schedule.hpp"

namespace meseta::services {

class TimeZone {
 public:
  // The local time at which the clocks change.
  struct Change {
    int month = 1;
    int week = 1;     // 5: the last one.
    int weekday = 0;  // 0: Sunday.
    Duration time;    // From midnight. It can be negative, or more than a day.
  };

  // An empty rule is UTC. Days must be given by month, week and weekday.
  [[nodiscard]] static std::optional<TimeZone> parse(std::string_view rule);

  // The first time after `time` at which the local clock reaches a minute of the schedule. Minutes
  // that the clock skips come when it jumps. Those that it repeats come only the first time, unless
  // the schedule has every hour.
  [[nodiscard]] Time next_after(const Schedule& schedule, Time time) const;

 private:
  struct Season {
    Time begin{INT64_MIN};
    Time end = kTimeMax;
    bool summer = false;
  };

  [[nodiscard]] Season season_at(Time time) const;

  Duration standard_;
  Duration summer_;
  Change to_summer_;
  Change to_standard_;
};

}  // namespace meseta::services
