#include "services/time_zone.hpp"

#include <gtest/gtest.h>

#include <array>
#include <ctime>
#include <string>

namespace meseta::services {
namespace {

constexpr const char* kMadrid = "CET-1CEST,M3.5.0,M10.5.0/3";

// Days and times in UTC of the three runs after a midnight of 2027.
std::string three_runs(const char* rule, const char* schedule, int month, int day) {
  std::tm parts{.tm_mday = day, .tm_mon = month - 1, .tm_year = 127};
  Time time = Time{} + seconds(timegm(&parts));
  std::string all;
  for (int i = 0; i < 3; ++i) {
    time = TimeZone::parse(rule)->next_after(*Schedule::parse(schedule), time);
    const std::time_t since_1970 = (time - Time{}) / seconds(1);
    std::array<char, 16> text{};
    all.append(text.data(),
               std::strftime(text.data(), text.size(), " %dT%R", gmtime_r(&since_1970, &parts)));
  }
  return all.substr(1);
}

TEST(TimeZone, TimesOfASkippedHourLeadToOneRunAfterIt) {
  EXPECT_EQ(three_runs(kMadrid, "30 2 * * *", 3, 27), "27T01:30 28T01:00 29T00:30");
  EXPECT_EQ(three_runs(kMadrid, "0,30 2,3 * * *", 3, 28), "28T01:00 28T01:30 29T00:00");
}

TEST(TimeZone, ARepeatedTimeComesOnce) {
  EXPECT_EQ(three_runs(kMadrid, "30 2 * * *", 10, 30), "30T00:30 31T00:30 01T01:30");
}

TEST(TimeZone, AScheduleWithEveryHourKeepsItsPace) {
  EXPECT_EQ(three_runs(kMadrid, "30 * * * *", 10, 31), "31T00:30 31T01:30 31T02:30");
  EXPECT_EQ(three_runs(kMadrid, "30 * * * *", 3, 28), "28T00:30 28T01:30 28T02:30");
}

TEST(TimeZone, OffsetsAndTimesCanBeNegativeOrHaveMinutes) {
  EXPECT_EQ(three_runs("<+0545>-5:45", "@daily", 1, 1), "01T18:15 02T18:15 03T18:15");
  EXPECT_EQ(three_runs("IST-1GMT0,M10.5.0,M3.5.0/1", "0 12 * * *", 3, 27),
            "27T12:00 28T11:00 29T11:00");
  EXPECT_EQ(three_runs("<-02>2<-01>,M3.5.0/-1,M10.5.0/0", "30 23 * * *", 3, 27),
            "27T01:30 28T01:00 29T00:30");
  EXPECT_EQ(three_runs("<+1030>-10:30<+11>-11,M10.1.0,M4.1.0", "0 12 * * *", 4, 3),
            "03T01:00 04T01:30 05T01:30");
}

TEST(TimeZone, OtherTextsAreNoRules) {
  for (const char* rule :
       {"CET", "1", "<+01-1", "CET-25", "CET-1CEST", "CET-1CEST,M3.5.0",
        "CET-1CEST,M13.5.0,M10.5.0", "CET-1CEST,J1,J200", "CET-1CEST,M3.5.0,M10.5.0x"}) {
    EXPECT_FALSE(TimeZone::parse(rule)) << rule;
  }
}

}  // namespace
}  // namespace meseta::services
