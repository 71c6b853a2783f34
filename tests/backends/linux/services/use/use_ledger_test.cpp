#include "backends/linux/services/use/use_ledger.hpp"

#include <gtest/gtest.h>

#include "backends/linux/services/use/use_meter.hpp"

namespace meseta::use_ledger_test {
namespace {

constexpr FrameworkId kShop{1, 1};

ContainerUse used(const std::string& task, std::uint64_t cpus, std::uint64_t request = 1000) {
  return {kShop, task, {.cpus = cpus, .memory = cpus, .cpus_request = request}};
}

struct Leader {
  UseLedger ledger{2};
  Time now = Time{} + days(10);

  void run(Duration span, const std::vector<ContainerUse>& containers) {
    const UseReport report{{1, 1}, containers};
    for (const Time end = now + span; now < end;) {
      now = now + kUseReportInterval;
      ledger.add_report({report, encoded_use(report), now});
      ledger.advance(now);
    }
  }

  [[nodiscard]] ServiceUse of(const std::string& service) const {
    const auto all = ledger.answer({{{kShop}}, service, true, true}, now, now);
    return all.empty() ? ServiceUse() : all.front();
  }
};

TEST(UseLedger, BelievesAnAgentOnlyAboutItsOwnTasksAndWithinBounds) {
  Leader leader;
  const UseReport expected{{1, 1}, {used("web.1", 0), used("web.2", 0)}, {{"shop.db.0"}}};
  const std::string bytes = encoded_use(
      {{1, 1},
       {used("web.1", UINT64_MAX), used("web.1", UINT64_MAX), used("web.3", 5), used("db.4", 5)},
       {{"other.db.0", 5}}});
  for (std::size_t size = 0; size < bytes.size(); ++size)
    leader.ledger.add_report({expected, bytes.substr(0, size), leader.now});
  EXPECT_TRUE(leader.ledger.empty());
  leader.ledger.add_report({expected, bytes + "of a later release", leader.now});
  leader.ledger.advance(leader.now);
  const ServiceUse web = leader.of("web");
  ASSERT_EQ(web.instances.size(), 1U);
  EXPECT_EQ(web.instances[0].figures.cpus, 100'000'000U);
  EXPECT_EQ(leader.of("db").measured, 0U);
  EXPECT_TRUE(leader.ledger.snapshot()->volumes().empty());
}

TEST(UseLedger, FiguresOfASilentAgentExpireAndTheirHistoryADayLater) {
  Leader leader;
  leader.run(minutes(1), {used("web.1", 100), used("web.1.logs", 20)});
  leader.ledger.advance(leader.now + kUseReportLifetime);
  EXPECT_EQ(leader.of("web").instances.at(0).figures.cpus, 120U);
  leader.ledger.advance(leader.now + kUseReportLifetime + seconds(1));
  EXPECT_FALSE(leader.of("web").total);
  EXPECT_EQ(leader.of("web").history.at(0).figures.cpus, 120U);
  leader.ledger.advance(leader.now + hours(25));
  EXPECT_TRUE(leader.ledger.empty());
}

TEST(UseLedger, KeepsADayAndOnlyThePeaksOfThePresentRequests) {
  Leader leader;
  leader.run(hours(1), {used("web.1", 900)});
  leader.run(hours(24), {used("web.1", 100)});
  leader.run(kUseReportInterval, {used("web.1", 400)});
  leader.run(minutes(10), {used("web.1", 100)});
  EXPECT_EQ(leader.of("web").history.size(), 288U);
  EXPECT_EQ(leader.of("web").peaks.at(0).figures.cpus, 110U);
  EXPECT_EQ(leader.of("web").peaks.at(0).figures.memory, 400U);
  leader.run(minutes(2), {used("web.9", 100), used("web.10", 50, 500)});
  const UsePeaks peaks = leader.of("web").peaks.at(0);
  EXPECT_EQ(peaks.measured_for, minutes(2));
  EXPECT_EQ(peaks.figures.memory, 50U);
  EXPECT_FALSE(peaks.figures.cpus);
}

TEST(UseLedger, AHistoryGivesWayOnlyIfItHasNoInstances) {
  Leader leader;
  leader.run(minutes(1), {used("a.1", 1), used("b.2", 1), used("c.3", 1)});
  EXPECT_TRUE(leader.of("c").total && leader.of("c").history.empty());
  leader.run(minutes(1), {used("b.2", 1), used("c.3", 1)});
  EXPECT_TRUE(leader.of("a").history.empty());
  EXPECT_FALSE(leader.of("b").history.empty() || leader.of("c").history.empty());
}

TEST(UseMeter, HasRatesOnlyOfCountersThatHaveGrown) {
  UseMeter meter;
  const auto add = [&](int second, double cpu, std::uint64_t periods) {
    meter.add({.cpus_user_time_secs = cpu,
               .cpus_limit = 0.5,
               .cpus_nr_periods = periods,
               .cpus_nr_throttled = periods / 4,
               .mem_limit_bytes = INT64_MAX},
              Time{} + seconds(second));
    return meter.figures();
  };
  EXPECT_FALSE(add(0, 7, 100).cpus);
  const UseFigures second = add(10, 9, 200);
  EXPECT_EQ(second.cpus, 200U);
  EXPECT_EQ(second.throttled, 250U);
  EXPECT_FALSE(second.memory || second.memory_limit);
  EXPECT_FALSE(add(20, 1, 0).cpus);
}

}  // namespace
}  // namespace meseta::use_ledger_test
