#include "planning/import/imported_scenario.hpp"

#include <gmock/gmock.h>

#include "model/components/unwrap.hpp"
#include "planning/import/snapshot_reader.hpp"

namespace meseta::cli {
namespace {

using testing::HasSubstr;

constexpr const char* kSlurmNodes = R"(NODELIST|PARTITION|STATE|CPUS|MEMORY|GRES|AVAIL_FEATURES
alpha1|short|idle|16|64000|(null)|(null)
alpha1|long|idle|16|64000|(null)|(null)
alpha2|short|idle|16|64000|(null)|(null)
)";
constexpr const char* kSlurmJobs =
    R"(JOBID|ACCOUNT|PARTITION|STATE|NODES|CPUS|MIN_MEMORY|TRES_PER_NODE|TIME_LEFT|NODELIST
7|physics|short|RUNNING|2|8|1G|N/A|1:00|alpha[1-2]
)";

ClusterSnapshot slurm_snapshot() {
  SnapshotReader reader;
  EXPECT_TRUE(reader.add(std::string(kSlurmJobs), "jobs.txt"));
  EXPECT_TRUE(reader.add(std::string(kSlurmNodes), "nodes.txt"));
  return reader.finish();
}

std::string imported_files(bool anonymous) {
  const ImportedScenario made = unwrap(import_snapshot(
      slurm_snapshot(), {.scenario_path = "a.yaml", .task_path = "a.csv", .anonymous = anonymous}));
  return made.yaml + made.task_list;
}

TEST(SnapshotReader, ANodeOfTwoPartitionsIsOneAgentAndAJobIsSharedByItsNodes) {
  const ClusterSnapshot snapshot = slurm_snapshot();

  EXPECT_EQ(snapshot.system, SeenSystem::Slurm);
  EXPECT_EQ(snapshot.agents.size(), 2U);
  ASSERT_EQ(snapshot.frameworks.size(), 1U);
  const std::vector<SeenTask>& tasks = snapshot.frameworks.begin()->second.tasks;
  ASSERT_EQ(tasks.size(), 2U);
  EXPECT_EQ(tasks[1].agent, "alpha2");
  EXPECT_EQ(tasks[1].needs, (SeenAmounts{.cpus = 4'000, .mem = 1'024'000}));
}

TEST(SnapshotReader, AnErrorBeginsWithTheFile) {
  SnapshotReader reader;

  const auto added = reader.add(std::string("a shopping list\n"), "list.txt");

  ASSERT_FALSE(added);
  EXPECT_THAT(added.error().message, testing::StartsWith("list.txt"));
}

TEST(ImportedScenario, HasNoNameOfItsSourceIfItIsAnonymous) {
  for (const char* const name : {"alpha", "physics"}) {
    EXPECT_THAT(imported_files(false), HasSubstr(name));
    EXPECT_THAT(imported_files(true), testing::Not(HasSubstr(name)));
  }
}

}  // namespace
}  // namespace meseta::cli
