#include "backends/linux/services/use/use_advice.hpp"

#include <gtest/gtest.h>

namespace meseta::use_advice_test {
namespace {

constexpr Time kNow = Time{} + days(10);
constexpr std::uint64_t kMegabyte = 1U << 20U;

struct Case {
  services::ServiceStatus service{.wanted = 3};
  UsePeaks peaks{.measured_for = hours(1),
                 .latest = kNow,
                 .figures = {.cpus = 200,
                             .memory = 100 * kMegabyte,
                             .memory_limit = 1024 * kMegabyte,
                             .cpus_request = 2000,
                             .memory_request = 1024 * kMegabyte}};

  void kill(int megabytes, Duration ago) {
    service.journal.ends.push_back(
        {.at = kNow - ago, .cause = "killed for memory at " + std::to_string(megabytes) + " MB"});
  }

  [[nodiscard]] std::string advice() const {
    std::string text;
    for (const UseAdvice& one : advice_for(service, {peaks}, kNow))
      text += one.key + " " + std::to_string(one.advised) + " " + std::to_string(one.saving) + ";";
    return text;
  }
};

TEST(UseAdvice, LowersRequestsOnlyAfterAnHour) {
  Case web;
  EXPECT_EQ(web.advice(), "cpus 300 5100;mem 160 2592;");
  web.peaks.measured_for = minutes(59);
  EXPECT_EQ(web.advice(), "");
}

TEST(UseAdvice, IsSilentBetweenFarAboveAndTooNear) {
  Case web;
  web.peaks.figures.cpus = 700;
  web.peaks.figures.memory = 921 * kMegabyte;
  EXPECT_EQ(web.advice(), "");
  web.peaks.figures.cpus = 1800;
  web.peaks.figures.memory = 922 * kMegabyte;
  EXPECT_EQ(web.advice(), "cpus 2700 -2100;mem 1392 -1104;");
}

TEST(UseAdvice, ThrottlingAndDataKeepRequests) {
  Case db;
  db.service.volumes.emplace_back();
  db.peaks.figures.throttled = 11;
  EXPECT_EQ(db.advice(), "");
  db.peaks.figures.throttled = 250;
  EXPECT_EQ(db.advice(), "cpus 3000 -3000;");
}

TEST(UseAdvice, AKillCountsForADayAndUntilItsLimitIsRaised) {
  Case web;
  web.peaks.figures.cpus.reset();
  web.service.history.push_back({.at = kNow - hours(2)});
  web.kill(1024, hours(25));
  EXPECT_EQ(web.advice(), "mem 160 2592;");
  web.kill(512, hours(3));
  EXPECT_EQ(web.advice(), "");
  web.kill(1024, hours(3));
  EXPECT_EQ(web.advice(), "mem 1536 -1536;");
  web.peaks.figures.memory_request = 256 * kMegabyte;
  EXPECT_EQ(web.advice(), "memory_limit 1536 0;");
}

}  // namespace
}  // namespace meseta::use_advice_test
