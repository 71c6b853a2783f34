#include "services/schedule.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <array>
#include <ctime>

namespace meseta::services {
namespace {

std::tm calendar_of(Time time) {
  const std::time_t whole = time.ns / seconds(1).ns;
  std::tm parts{};
  gmtime_r(&whole, &parts);
  return parts;
}

// After Friday, 25 December 2026, 12:00.
std::string next_of(std::string_view text) {
  const auto schedule = Schedule::parse(text);
  if (!schedule) return schedule.error().message;
  const std::tm parts = calendar_of(schedule->next_after(Time{} + seconds(1'798'200'000)));
  std::array<char, 32> shown{};
  std::strftime(shown.data(), shown.size(), "%a %F %R", &parts);
  return shown.data();
}

TEST(Schedule, IsThatOfACrontab) {
  EXPECT_EQ(next_of("* * * * *"), "Fri 2026-12-25 12:01");
  EXPECT_EQ(next_of("0 3 * * *"), "Sat 2026-12-26 03:00");
  EXPECT_EQ(next_of(" */20\t8-18  * * * "), "Fri 2026-12-25 12:20");
  EXPECT_EQ(next_of("5/10,1 0 * * Mon-fri"), "Mon 2026-12-28 00:01");
  EXPECT_EQ(next_of("59 23 * * 7"), "Sun 2026-12-27 23:59");
  EXPECT_EQ(next_of("0 0 29 FEB *"), "Tue 2028-02-29 00:00");
  EXPECT_EQ(next_of("0 0 * * sat-sun"), "Sat 2026-12-26 00:00");
  EXPECT_EQ(next_of("@monthly"), "Fri 2027-01-01 00:00");
}

TEST(Schedule, DayOrWeekdayIsEnoughUnlessOneBeginsWithAStar) {
  EXPECT_EQ(next_of("0 0 31 * sun"), "Sun 2026-12-27 00:00");
  EXPECT_EQ(next_of("0 0 */10 * mon"), "Mon 2027-01-11 00:00");
}

TEST(Schedule, RefusalsNameTheField) {
  for (const auto& [text, begin] : {std::pair{"60 * * * *", "invalid minute"},
                                    {"* 24 * * *", "invalid hour"},
                                    {"* * 0 * *", "invalid day"},
                                    {"* * * 13 *", "invalid month"},
                                    {"* * * * 8", "invalid weekday"},
                                    {"*/0 * * * *", "invalid minute"},
                                    {"5-1 * * * *", "invalid minute"},
                                    {"1,,2 * * * *", "invalid minute"},
                                    {"0 0 3 * * *", "expected minute, hour"},
                                    {"0 0 30 2 *", "that day does not exist"}}) {
    EXPECT_TRUE(next_of(text).starts_with(begin)) << text << ": " << next_of(text);
  }
}

RC_GTEST_PROP(ScheduleProperty, DaysAreThoseOfTheCalendar, ()) {
  const auto any = [](int min, int end) {
    return rc::gen::resize(100, rc::gen::inRange(min, end));
  };
  const int day = *any(1, 32);
  const int weekday = *any(0, 7);
  const int month = *any(1, 13);
  Time expected = Time{} + days(*any(0, 60'000));
  const Time found = Schedule::parse("0 0 " + std::to_string(day) + " " + std::to_string(month) +
                                     " " + std::to_string(weekday))
                         ->next_after(expected);
  for (bool matches = false; !matches;) {
    expected = expected + days(1);
    const std::tm parts = calendar_of(expected);
    matches = parts.tm_mon + 1 == month && (parts.tm_mday == day || parts.tm_wday == weekday);
  }
  RC_ASSERT(found.ns == expected.ns);
}

}  // namespace
}  // namespace meseta::services
