#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "services/network/path_mtu.hpp"

namespace meseta::services {
namespace {

constexpr std::uint32_t kTunnelBytes = 1'420;

void probe_path(PathMtu& width, std::uint32_t carried) {
  std::uint32_t largest = 0;
  for (const std::uint32_t size : width.sizes_to_try()) {
    if (size <= carried) largest = std::max(largest, size);
  }
  width.count_round(largest);
}

RC_GTEST_PROP(PathMtu, ItFollowsAPathThatNarrowsAndWidensAgain, ()) {
  PathMtu width(kTunnelBytes);
  RC_ASSERT(!width.bytes());
  const auto carried = *rc::gen::resize(100, rc::gen::inRange(PathMtu::kBytesMin, kTunnelBytes));
  for (int round = 0; round < PathMtu::kMissesMax; ++round) probe_path(width, carried);
  RC_ASSERT(width.bytes().value_or(UINT32_MAX) <= carried);
  RC_ASSERT(width.bytes().value_or(0) + (carried >= 1'200 ? 20 : 200) > carried);
  probe_path(width, kTunnelBytes);
  RC_ASSERT(width.bytes().value_or(0) == kTunnelBytes);
}

TEST(PathWidthTest, SingleLossesChangeNothing) {
  PathMtu width(kTunnelBytes);
  for (int round = 0; round < 12; ++round) {
    probe_path(width, round % PathMtu::kMissesMax == 0 ? kTunnelBytes : 1'000);
    EXPECT_EQ(width.bytes(), kTunnelBytes);
  }
}

TEST(PathWidthTest, APathBelowTheSmallestSizeIsTooNarrowUntilItWidens) {
  PathMtu width(kTunnelBytes);
  for (int round = 0; round < PathMtu::kMissesMax; ++round) probe_path(width, 500);
  EXPECT_TRUE(width.is_too_narrow());
  for (int round = 0; round < PathMtu::kMissesMax; ++round) probe_path(width, 1'000);
  EXPECT_FALSE(width.is_too_narrow());
  EXPECT_EQ(width.bytes(), 1'000U);
}

}  // namespace
}  // namespace meseta::services
