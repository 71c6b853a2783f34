#include "planning/money/cost_ledger.hpp"

#include <gtest/gtest.h>

#include "model/results/money_figures.hpp"

namespace meseta::planning {
namespace {

TEST(CostLedger, AMillionOfTheDearestAgentsForTenYearsDoNotOverflow) {
  const Scenario scenario{
      .cluster = {{.count = 1'000'000, .resources = "cpus:1", .price = 10'000'000'000'000}}};
  const Census census(0);

  const Money money = CostLedger(scenario, census).close(days(3650));

  EXPECT_EQ(money_text(money.total, ""), "1,200,000,000,000,000");
  EXPECT_FALSE(money_measures(money).front().measure.present);
}

TEST(MoneyText, HasCentsBelowAThousandAndTwoDigitsOfSmallAmounts) {
  EXPECT_EQ(money_text(12'345'500'000, "EUR"), "12,346 EUR");
  EXPECT_EQ(money_text(999'999'000, ""), "1,000");
  EXPECT_EQ(money_text(-280'300'000, ""), "-280.30");
  EXPECT_EQ(money_text(4'249, ""), "0.0042");
  EXPECT_EQ(money_text(0, ""), "0");
}

}  // namespace
}  // namespace meseta::planning
