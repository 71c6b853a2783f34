#include "planning/import/imported_scenario.hpp"

#include <gmock/gmock.h>

#include "model/components/scenario_rule_index.hpp"
#include "model/components/unwrap.hpp"
#include "model/reader/reader.hpp"
#include "placement/rule_text.hpp"
#include "planning/import/snapshot_reader.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::planning {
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

  EXPECT_EQ(snapshot.system, SourceSystem::Slurm);
  EXPECT_EQ(snapshot.agents.size(), 2U);
  ASSERT_EQ(snapshot.frameworks.size(), 1U);
  const std::vector<SnapshotTask>& tasks = snapshot.frameworks.begin()->second.tasks;
  ASSERT_EQ(tasks.size(), 2U);
  EXPECT_EQ(tasks[1].agent, "alpha2");
  EXPECT_EQ(tasks[1].needs, (SnapshotAmounts{.cpus = 4'000, .mem = 1'024'000}));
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

placement::Selector only(const char* condition) {
  Re2Matchers matchers;
  return {unwrap(placement::parse_condition(condition, matchers))};
}

ClusterSnapshot ruled_snapshot() {
  ClusterSnapshot made{.system = SourceSystem::Kubernetes, .has_task_list = true};
  for (int i = 0; i < 20; ++i) {
    const std::string name = "secret" + std::to_string(i);
    SnapshotAgent agent{.id = name, .name = name, .total = {.cpus = 1000}};
    agent.terms.labels = {{"secret-level", std::to_string(i % 4)}, {"secret-serial", name + "s"}};
    if (i % 4 == 3) agent.terms.taints = {{"secret", "secret"}};
    made.agents.push_back(agent);
  }
  const placement::Selector web = only("secret in (secret-web, '')");
  made.rules = {
      {},
      {.name = "secret-a",
       .labels = {{"secret", "secret-web"}, {".empty", ""}},
       .constraints = only("secret-level > 1"),
       .tolerations = {{"secret", "secret"}},
       .host_ports = {{53, "udp", "192.0.2.1"}}},
      {.name = "secret-b",
       .any_of = {only("hostname == secret5"), only("secret-level !~ [01]")},
       .every_agent = true,
       .preempts = false,
       .replaced = false},
      {.name = "secret-c",
       .affinity = {{web, "secret-level"}},
       .anti_affinity = {{web, "secret-serial"}}},
      {.name = "secret-d", .spread = {{web, "secret-level", 1, 1, 2, false, true}}},
      {.name = "secret-e", .volumes = {{{only("secret-serial in (secret4s, secret5)")}}}}};
  made.budgets = {{"secret", web, 0}};
  return made;
}

Scenario read_back(bool anonymous) {
  const std::string yaml = unwrap(import_snapshot(ruled_snapshot(), {.anonymous = anonymous})).yaml;
  EXPECT_EQ(yaml.find("secret") == std::string::npos, anonymous);
  EXPECT_EQ(yaml.find("192.0") == std::string::npos, anonymous);
  DiskFiles files;
  return unwrap(parse_scenario(yaml, "a.yaml", {}, files));
}

TEST(ImportedScenario, HasTheRulesOfItsSnapshotAndNoClassForEachSerialNumber) {
  ClusterSnapshot wanted = ruled_snapshot();
  wanted.rules.erase(wanted.rules.begin());
  wanted.rules.back().volumes[0].any_of = {only("secret-serial == secret4")};

  const Scenario scenario = read_back(false);

  EXPECT_EQ(scenario.rules, wanted.rules);
  EXPECT_EQ(scenario.budgets, wanted.budgets);
  EXPECT_EQ(scenario.cluster.size(), 4U);
  EXPECT_EQ(scenario.imported_from, "kubernetes");
  EXPECT_TRUE(scenario.losses.empty());
}

TEST(ImportedScenario, AnonymousRulesForbidTheSame) {
  const Scenario scenario = read_back(true);
  placement::RuleIndex hidden = rule_index_of(layout_of(scenario));
  placement::RuleIndex plain = rule_index_of(layout_of(read_back(false)));
  hidden.add(1, 10);
  plain.add(1, 10);

  for (std::uint32_t kind = 0; kind <= scenario.rules.size(); ++kind) {
    for (std::uint32_t agent = 0; agent < 20; ++agent) {
      EXPECT_EQ(hidden.violation(kind, agent), plain.violation(kind, agent))
          << kind << " on " << agent;
    }
  }
  EXPECT_THAT(hidden.kinds_of(scenario.budgets[0].tasks), testing::ElementsAre(1));
}

}  // namespace
}  // namespace meseta::planning
