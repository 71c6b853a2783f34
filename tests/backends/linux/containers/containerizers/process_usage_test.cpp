#include "backends/linux/containers/containerizers/process_usage.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

namespace meseta {
namespace {

TEST(ProcessUsage, KeepsWhatIsMeasuredAlready) {
  const ProcessUsage all = ProcessUsage::read();
  ContainerUsage usage{.cpus_user_time_secs = 1'000};
  all.measure(getpid(), usage);
  EXPECT_EQ(usage.cpus_user_time_secs, 1'000);
  EXPECT_TRUE(usage.cpus_system_time_secs.has_value());
  EXPECT_GT(usage.mem_rss_bytes, 0U);
  EXPECT_GE(usage.processes, 1U);

  ContainerUsage none;
  all.measure(-1, none);
  EXPECT_FALSE(none.mem_rss_bytes.has_value());
}

}  // namespace
}  // namespace meseta
