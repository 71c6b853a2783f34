#include <gtest/gtest.h>

#include "backends/linux/containers/isolators/blkio_cgroup.hpp"
#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

ContainerUsage usage_told_by(const TempFolder& folder, int version) {
  ContainerUsage usage;
  const ContainerPlan plan{.cgroups = {{.folder = folder.path("c")}}};
  BlkioCgroup({.folder = folder.path(), .version = version}).measure(plan, usage);
  return usage;
}

void expect_sums(const ContainerUsage& usage) {
  EXPECT_EQ(usage.blkio_read_bytes, 5'000U);
  EXPECT_EQ(usage.blkio_write_bytes, 600U);
  EXPECT_EQ(usage.blkio_reads, 70U);
  EXPECT_EQ(usage.blkio_writes, 8U);
}

TEST(Blkio, IsSummedOverAllDisks) {
  const TempFolder first;
  first.write("c/blkio.throttle.io_service_bytes_recursive",
              "8:0 Read 4000\n8:0 Write 600\n8:0 Discard 9\n8:0 Total 4609\n"
              "8:16 Read 1000\n8:16 Write 0\n8:16 Discard 0\n8:16 Total 1000\nTotal 5609\n");
  first.write("c/blkio.throttle.io_serviced_recursive",
              "8:0 Read 40\n8:0 Write 8\n8:0 Total 48\n8:16 Read 30\n8:16 Total 30\nTotal 78\n");
  expect_sums(usage_told_by(first, 1));
  const TempFolder second;
  second.write("c/io.stat",
               "8:16 rbytes=1000 wbytes=0 rios=30 wios=0 dbytes=0 dios=0\n"
               "8:0 rbytes=4000 wbytes=600 rios=40 wios=8 dbytes=9 dios=9\n");
  expect_sums(usage_told_by(second, 2));
}

TEST(Blkio, CountsWhatAContainerReadsFromDisksAndWritesThere) {
  NEEDS_ROOT();
  ContainerHost host("cgroups/blkio");
  const auto usage = host.usage_after(
      "dd if=/dev/zero of=file bs=1M count=2 oflag=direct; "
      "dd if=file of=/dev/null bs=1M count=1 iflag=direct");
  EXPECT_GE(usage.blkio_read_bytes.value_or(0), 1U << 20U);
  EXPECT_GE(usage.blkio_write_bytes.value_or(0), 2U << 20U);
  EXPECT_LT(usage.blkio_read_bytes, usage.blkio_write_bytes);
  EXPECT_GE(usage.blkio_reads.value_or(0), 1U);
  EXPECT_GE(usage.blkio_writes.value_or(0), 1U);
  host.kill();
  EXPECT_EQ(host.end().end.state, TaskState::Killed);
}

}  // namespace
}  // namespace meseta
