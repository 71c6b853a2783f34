// A Schedule is the set of minutes in which a job runs, as a line of a crontab names them.
//
//     minute  hour  day  month  weekday          */15 8-18 * * mon-fri
//
// As in cron, a day matches if `day` or `weekday` does, unless one of them begins with `*`: then
// both must.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta::services {

class Schedule {
 public:
  // Also reads `@hourly`, `@daily`, `@weekly`, `@monthly` and `@yearly`. Refuses a schedule that
  // never comes, such as 30 February.
  [[nodiscard]] static Result<Schedule> parse(std::string_view text);

  // The beginning of the first such minute after `time`, in UTC.
  [[nodiscard]] Time next_after(Time time) const;
  [[nodiscard]] bool has_every_hour() const;

 private:
  [[nodiscard]] bool has_day(std::int64_t days_since_1970) const;

  std::array<std::uint64_t, 5> fields_{};  // A bit for each value.
  bool either_day_ = false;
};

}  // namespace meseta::services
