#include "backends/linux/containers/isolators/network/port_mapping/port_block.hpp"

#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>

#include <set>

#include "backends/linux/containers/isolators/network/port_mapping/bandwidth.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/filter_layout.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/requirements.hpp"

namespace meseta::port_mapping {
namespace {

TEST(PortBlocks, AreAsFewAsPossible) {
  EXPECT_EQ(blocks_of(Ranges({{31'000, 31'040}, {65'024, UINT64_MAX}}), 256),
            (std::vector<PortBlock>{
                {31'000, 8}, {31'008, 32}, {31'040, 1}, {65'024, 256}, {65'280, 256}}));
}

RC_GTEST_PROP(PortBlocks, HaveMasksThatMatchEachPortOnce, (std::uint8_t first, std::uint8_t more)) {
  const Ranges ports({{first, first + more * 3U}});
  const auto blocks = blocks_of(ports, 1U << *rc::gen::inRange(2U, 16U));
  for (std::uint32_t port = 0; port < 2'048; ++port) {
    const auto matches = [&](PortBlock block) { return (port & block.mask()) == block.first; };
    RC_ASSERT(std::count_if(blocks.begin(), blocks.end(), matches) == ports.contains(port));
  }
}

TEST(PortBlocks, HaveAFilterPlaceEach) {
  std::set<netlink::FilterPlace> places;
  for (std::uint32_t size = 1; size <= kBucketPorts; size *= 2) {
    for (const PortBlock block : whole_blocks_of(Ranges({{0, 511}, {65'280, 65'535}}), size)) {
      ASSERT_TRUE(places.insert(to_container(block, 1).place).second);
      ASSERT_EQ(ports_of(to_container(block, 1)), block);
      ASSERT_EQ(ports_of(from_ports(block, 1)), block);
    }
  }
}

TEST(BandwidthLimits, CanDivideTheLinkAmongTheCpus) {
  PortMappingOptions options{.egress = {.automatic = true}, .link_speed = 10'000};
  EXPECT_THAT(set_automatic_rates(options).error().message, testing::HasSubstr("no cpus"));
  options.cpus_milli = 2'500;
  ASSERT_TRUE(set_automatic_rates(options).has_value());
  EXPECT_EQ(options.egress.per_cpu, 4'000);
  EXPECT_EQ(options.ingress.per_cpu, 0);
  EXPECT_EQ(rate_per_cpu(1, 64'000), 1);
  EXPECT_EQ(rate_per_cpu(kRateMax, 1), kRateMax);
}

TEST(BandwidthLimits, NeverVanishOrOverflow) {
  EXPECT_EQ(rate_of({}, 1'000), 0);
  EXPECT_EQ(rate_of({.per_cpu = 1'000'000}, 1'500), 1'500'000);
  EXPECT_EQ(rate_of({.per_cpu = 1'000'000}, 0), kRateMin);
  EXPECT_EQ(rate_of({.per_cpu = kRateMax}, UINT64_MAX), kRateMax);
}

}  // namespace
}  // namespace meseta::port_mapping
