#include "backends/linux/containers/isolators/network/port_mapping/rate_history.hpp"

#include <gtest/gtest.h>

#include <map>

#include "backends/linux/containers/isolators/network/port_mapping/requirements.hpp"

namespace meseta::port_mapping {
namespace {

// Returns the figures with keys such as `rx_rate.p50`.
std::map<std::string, std::uint64_t> named_figures(const RateHistory& history) {
  std::map<std::string, std::uint64_t> all;
  for (const auto& [rate, figures] : history.percentiles().series) {
    for (const auto& [name, value] : figures) all[std::string(rate) + "." + name] = value;
  }
  return all;
}

TEST(RateHistory, HasRatesPerSecondAsTheContainerSeesThem) {
  RateHistory history(seconds(10), milliseconds(500));
  netlink::Link veth;
  veth.sent.bytes = 1'000;
  history.add(Time{}, veth);
  EXPECT_TRUE(named_figures(history).empty());
  veth.sent.bytes += 100;
  veth.received.dropped += 3;
  history.add(Time{} + milliseconds(500), veth);
  EXPECT_EQ(named_figures(history).at("rx_rate.max"), 200U);
  EXPECT_EQ(named_figures(history).at("tx_drop_rate.max"), 6U);
  EXPECT_EQ(named_figures(history).at("tx_rate.max"), 0U);
}

TEST(RateHistory, HasThePercentilesOfItsWindow) {
  RateHistory history(seconds(100), seconds(1));
  netlink::Link veth;
  for (std::int64_t second = 0; second <= 200; ++second) {
    veth.sent.bytes += static_cast<std::uint64_t>(second);
    history.add(Time{} + seconds(second), veth);
  }
  const std::map<std::string, std::uint64_t> expected{
      {"min", 101}, {"p50", 150}, {"p90", 190}, {"p99", 199}, {"p999", 200}, {"samples", 100}};
  for (const auto& [name, value] : expected)
    EXPECT_EQ(named_figures(history).at("rx_rate." + name), value) << name;
  history.add(Time{} + seconds(299), veth);
  EXPECT_EQ(named_figures(history).at("rx_rate.samples"), 2U);
}

TEST(RateHistory, NeedsAWindowOfSeveralSamplesButNotTooMany) {
  const auto allows = [](Duration window) {
    return check_rate_sampling({.samples_rates = true, .rate_window = window}).has_value();
  };
  EXPECT_FALSE(allows(seconds(1)));
  EXPECT_TRUE(allows(seconds(kRateSamplesMax)));
  EXPECT_FALSE(allows(seconds(kRateSamplesMax + 1)));
}

}  // namespace
}  // namespace meseta::port_mapping
