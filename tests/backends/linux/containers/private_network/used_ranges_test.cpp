#include "backends/linux/containers/private_network/used_ranges.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace meseta::private_network {
namespace {

RC_GTEST_PROP(UsedRanges, AFreeRangeHasNoAddressThatTheMachineUses, ()) {
  std::vector<UsedRange> used;
  for (int count = *rc::gen::inRange(0, 12); count > 0; --count) {
    const auto prefix = *rc::gen::element(8U, 11U, 12U, 16U, 24U, 32U);
    const auto ip = *rc::gen::element(10U, 10U, 100U, 172U) << 24U |
                    *rc::gen::resize(100, rc::gen::inRange(0U, 1U << 24U));
    used.push_back({{ip >> (32 - prefix) << (32 - prefix), prefix}, "a network"});
  }
  const services::IpRange range = free_range(used).value_or(services::IpRange{0, 8});
  RC_ASSERT(services::IpRange::parse(range.text()).has_value());
  for (const UsedRange& one : used) {
    RC_ASSERT(one.range.first + one.range.size() <= range.first ||
              range.first + range.size() <= one.range.first);
  }
}

TEST(UsedRangesTest, TheDefaultComesFirstAndAWiderRouteIsNoProvenClash) {
  EXPECT_EQ(free_range({}), services::IpRange());
  const std::vector<UsedRange> vpn{{{0x0a000000, 8}, "the network 10.0.0.0/8"}};
  EXPECT_NE(overlap_with({}, vpn, Overlap::Any), "");
  EXPECT_EQ(overlap_with({}, vpn, Overlap::Within), "");
}

}  // namespace
}  // namespace meseta::private_network
