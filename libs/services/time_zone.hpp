// A TimeZone is a yearly rule for the offset from UTC. It is written like the POSIX variable TZ,
// with the extensions of RFC 8536.
//
//     CET-1CEST,M3.5.0,M10.5.0/3      +1 h, and +2 h between the last Sundays of March and October
//
// The class reads no time zone files, so all masters and the simulator compute the same times.
#pragma once

#include <optional>
#include <string_view>

#include "services/schedule.hpp"

namespace meseta::services {

class TimeZone {
 public:
  // The local date and time at which the clocks change between standard time and summer time.
  struct Change {
    int month = 1;
    int week = 1;     // The week of the month, from 1 to 5. 5 means the last week.
    int weekday = 0;  // The day of the week, where 0 is Sunday.
    Duration time;    // The time since midnight. It can be negative, or longer than a day.
  };

  // Parses a rule, or returns nothing if it is invalid. An empty rule means UTC. Dates must be
  // given by month, week and weekday, as in `M3.5.0`.
  [[nodiscard]] static std::optional<TimeZone> parse(std::string_view rule);

  // Returns the first time after `time` at which the local clock reaches a scheduled minute. A
  // minute that is skipped when the clocks go forward is due at the moment of the change. A minute
  // that is repeated when the clocks go back is due only the first time, unless the schedule
  // includes every hour.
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
