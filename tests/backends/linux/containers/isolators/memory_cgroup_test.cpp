#include "backends/linux/containers/isolators/memory_cgroup.hpp"

#include <gtest/gtest.h>

#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

TEST(KernelMemory, HasFilesOfItsOwnInVersion1) {
  const TempFolder cgroup;
  cgroup.write("memory.kmem.usage_in_bytes", "4096\n");
  cgroup.write("memory.kmem.tcp.usage_in_bytes", "7\n");
  ContainerUsage usage;
  measure_kernel_memory(1, cgroup.path(), usage);
  EXPECT_EQ(usage.mem_kmem_usage_bytes, 4'096U);
  EXPECT_EQ(usage.mem_kmem_tcp_usage_bytes, 7U);
}

TEST(KernelMemory, IsTheSumOfItsPartsIfVersion2HasNoTotal) {
  const TempFolder cgroup;
  const auto measured = [&](const std::string& stat) {
    cgroup.write("memory.stat", stat);
    ContainerUsage usage;
    measure_kernel_memory(2, cgroup.path(), usage);
    return usage;
  };
  const std::string parts =
      "kernel_stack 1\npagetables 2\npercpu 4\nsock 8\nslab_reclaimable 9\nslab 16\n";
  EXPECT_EQ(measured(parts + "kernel 50\n").mem_kmem_usage_bytes, 50U);
  EXPECT_EQ(measured(parts).mem_kmem_usage_bytes, 23U);
  EXPECT_EQ(measured(parts).mem_kmem_tcp_usage_bytes, 8U);
  EXPECT_EQ(measured("anon 1\n").mem_kmem_usage_bytes, std::nullopt);
}

// The machine has 1000 MB, and both amounts are in MB.
std::optional<std::uint64_t> oom_score_for(std::int64_t request, std::optional<std::int64_t> limit,
                                           bool is_executor = false) {
  ContainerConfig container{.mem_bytes = request << 20U, .is_executor = is_executor};
  if (limit) container.spec.mem_max = *limit == INT64_MAX ? INT64_MAX : *limit * 1'000;
  return oom_score_of(container, std::int64_t{1'000} << 20U);
}

TEST(OomScore, IsLowerForALargerRequest) {
  EXPECT_EQ(oom_score_for(100, 101), 900U);
  EXPECT_EQ(oom_score_for(500, INT64_MAX), 500U);
  EXPECT_EQ(oom_score_for(1, 64), 968U);  // A request counts as at least 32 MB.
  EXPECT_EQ(oom_score_for(5'000, 6'000), 0U);
}

TEST(OomScore, IsOnlyForTasksThatCanExceedTheirRequest) {
  EXPECT_EQ(oom_score_for(100, std::nullopt), std::nullopt);
  EXPECT_EQ(oom_score_for(100, 100), std::nullopt);
  EXPECT_EQ(oom_score_for(1, 32), std::nullopt);
  EXPECT_EQ(oom_score_for(100, 200, true), std::nullopt);
}

TEST(OomScore, IsStoredInALineThatEarlierReleasesRead) {
  const ContainerPlan plan{.cgroups = {{.folder = "c"}}, .oom_score = 900};
  EXPECT_EQ(to_text(plan), "namespaces 0\ncgroup c\nset oom_score_adj 900\n");
  EXPECT_EQ(parse_container_plan(to_text(plan)), plan);
}

}  // namespace
}  // namespace meseta
