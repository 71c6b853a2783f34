#include "backends/linux/services/use/oversized_volumes.hpp"

#include <gmock/gmock.h>

namespace meseta {
namespace {

TEST(OversizedVolumes, AreThoseOfInstancesThatHoldMoreThanTheirSize) {
  constexpr std::uint64_t kSize = 10U << 20U;
  const services::ServiceStatus db{.volumes = {{0, "full", "used", "a", 10},
                                               {1, "over", "kept", "b", 10},
                                               {2, "unmeasured", "used", "a", 10},
                                               {0, "copy", "old", "a", 10}}};
  const ServiceUse use{.volumes = {{"full", kSize, kSize, "a"},
                                   {"over", 2 * kSize, kSize, "b"},
                                   {"copy", 2 * kSize, kSize, "a"}}};
  EXPECT_THAT(oversized_volumes(db, use),
              testing::ElementsAre("volume 1 on b holds 20MB, more than its size of 10MB"));
}

}  // namespace
}  // namespace meseta
