// A Schedule is the set of minutes at which a job runs, written like a line of a crontab.
//
//     minute  hour  day  month  weekday          */15 8-18 * * mon-fri
//
// As in cron, a date matches if either `day` or `weekday` matches. If one of these two fields
// begins with `*`, both fields must match.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta::services {

class Schedule {
 public:
  // Parses the five fields of a crontab line, or one of `@hourly`, `@daily`, `@weekly`, `@monthly`
  // and `@yearly`. Returns an error for a schedule that never occurs, such as 30 February.
  [[nodiscard]] static Result<Schedule> parse(std::string_view text);

  // Returns the start of the first scheduled minute after `time`. The schedule is interpreted in
  // UTC.
  [[nodiscard]] Time next_after(Time time) const;
  [[nodiscard]] bool has_every_hour() const;

 private:
  [[nodiscard]] bool has_day(std::int64_t days_since_1970) const;

  // One bit set each for the minute, hour, day, month and weekday. Bit N is set if the value N
  // matches.
  std::array<std::uint64_t, 5> fields_{};
  bool either_day_ = false;
};

}  // namespace meseta::services
