#include "planning/import/slurm_values.hpp"

#include <gtest/gtest.h>

namespace meseta::planning {
namespace {

TEST(SlurmValues, HostsKeepTheirZerosAndCanHaveSeveralRanges) {
  EXPECT_EQ(slurm_hosts("n[08-10],r[1-2]x[3,5]"),
            (std::vector<std::string>{"n08", "n09", "n10", "r1x3", "r1x5", "r2x3", "r2x5"}));
  for (const char* const text : {"n[2-1]", "n[1", "n]", "n[]", "n[a]"}) {
    EXPECT_FALSE(slurm_hosts(text)) << text;
  }
}

TEST(SlurmValues, AnArrayCountsItsStepsButNotItsLimit) {
  EXPECT_EQ(slurm_array_size("1-99:2,200%5"), 51U);
  EXPECT_FALSE(slurm_array_size("1-9:0"));
  EXPECT_FALSE(slurm_array_size("0-1000000"));
}

TEST(SlurmValues, MemoryIsInMebibytesWithoutAUnit) {
  EXPECT_EQ(slurm_memory("512"), 512'000);
  EXPECT_EQ(slurm_memory("2048K"), 2'000);
  EXPECT_EQ(slurm_memory("1.5g"), 1'536'000);
  EXPECT_FALSE(slurm_memory("9P"));
}

TEST(SlurmValues, TimesEndWithSeconds) {
  EXPECT_EQ(slurm_seconds("3:04"), 184);
  EXPECT_EQ(slurm_seconds("1-02:03:04"), 93'784);
  EXPECT_FALSE(slurm_seconds("UNLIMITED"));
}

TEST(SlurmValues, TheSumOfGpusIncludesThoseWithAModel) {
  const SlurmResources found =
      slurm_resources("cpu=8,mem=16G,node=2,gres/gpu=4,gres/gpu:a100=4").value_or(SlurmResources{});

  EXPECT_EQ(found.amounts, (SnapshotAmounts{.cpus = 8'000, .mem = 16'384'000, .gpus = 4'000}));
  EXPECT_EQ(found.nodes, 2);
  EXPECT_EQ(found.gpu_models, std::vector<std::string>{"a100"});
}

}  // namespace
}  // namespace meseta::planning
