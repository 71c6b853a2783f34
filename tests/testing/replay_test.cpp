// These tests call run_meseta() as a user's test program does, whose main() is GoogleTest's.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cli/meseta.hpp"
#include "model/workload/custom_policies.hpp"
#include "testing/outcome.hpp"
#include "tests/testing/policies.hpp"

namespace meseta::test {
namespace {

using ::testing::HasSubstr;

class TestReplay : public ::testing::Test {
 protected:
  static void SetUpTestSuite() {
    add_policy("keeper", [] { return std::make_unique<Keeper>(mistake); });
  }
  void SetUp() override { std::filesystem::create_directories(folder_); }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  // Runs a command on a file with this text. Returns its exit status and its output.
  std::pair<int, std::string> meseta(const std::string& command, const std::string& yaml,
                                     std::vector<std::string> words) {
    std::ofstream(folder_ + "/s.yaml") << yaml;
    words.insert(words.begin(), {"program", command, folder_ + "/s.yaml"});
    std::vector<char*> arguments;
    arguments.reserve(words.size());
    for (std::string& word : words) arguments.push_back(word.data());
    ::testing::internal::CaptureStdout();
    const int status = cli::run_meseta(static_cast<int>(arguments.size()), arguments.data());
    return {status, ::testing::internal::GetCapturedStdout()};
  }

  static Scenario named_partition() {
    Scenario scenario = with_partition();
    scenario.framework.name = "keeper";
    return scenario;
  }

  static inline Mistake mistake = Mistake::None;
  const std::string folder_ = ::testing::TempDir() + "meseta-replay-" + std::to_string(getpid());
};

TEST_F(TestReplay, RunHasTheSameDigestRulesAndGoals) {
  using enum Mistake;
  for (const Mistake planted : {NeverReplaces, LeavesReplacedTasks, ViolatesAfterLoss}) {
    mistake = planted;
    Keeper keeper(mistake);
    const Outcome outcome = run(named_partition(), keeper);
    ASSERT_FALSE(outcome);
    const auto [status, out] = meseta("run", to_yaml(outcome.scenario), {"--all-checks", "--json"});
    EXPECT_EQ(status, outcome.broken_rules.empty() ? 1 : 3) << out;
    EXPECT_THAT(out, HasSubstr(outcome.digest));
    EXPECT_THAT(out, HasSubstr("\"running\": " + outcome.goals.at(0).value + ","));
    for (const BrokenRule& broken : outcome.broken_rules) {
      EXPECT_THAT(out, HasSubstr(broken.message));
    }
    EXPECT_THAT(meseta("run", to_yaml(outcome.scenario), {"--json"}).second,
                HasSubstr(outcome.digest));
  }
}

TEST_F(TestReplay, RunPassesWithTheRepairedPolicy) {
  mistake = Mistake::None;
  EXPECT_EQ(meseta("run", to_yaml(named_partition()), {"--all-checks"}).first, 0);
}

TEST_F(TestReplay, AllChecksNeedFullDetail) {
  const std::string yaml =
      "{name: s, duration: 1m, detail: placement, cluster: [{name: r, count: 1, resources: "
      "'cpus:1;mem:64'}]}";
  EXPECT_EQ(meseta("run", yaml, {}).first, 0);
  EXPECT_EQ(meseta("run", yaml, {"--all-checks"}).first, 2);
}

TEST_F(TestReplay, CheckWorksInATestProgram) {
  const std::string yaml = to_yaml(named_partition());
  const std::vector<std::string> flags{"--seeds", "1..3", "--faults", "none", "--out", folder_};
  mistake = Mistake::None;
  EXPECT_THAT(meseta("check", yaml, flags), ::testing::Pair(0, HasSubstr("no seed failed")));
  mistake = Mistake::NeverReplaces;
  EXPECT_THAT(meseta("check", yaml, flags),
              ::testing::Pair(3, HasSubstr("the goal 'tasks.running == 3' is missed")));
}

TEST_F(TestReplay, CheckGivesNoVerdictOnAPolicyWithoutTasks) {
  Scenario scenario = named_partition();
  scenario.goals.clear();
  mistake = Mistake::LaunchesNothing;
  EXPECT_THAT(meseta("check", to_yaml(scenario), {"--seeds", "1..3", "--out", folder_}),
              ::testing::Pair(2, HasSubstr("there is no verdict")));
}

// If GoogleTest caught the exception, the worker would go on to run the other tests.
TEST_F(TestReplay, AnExceptionEndsTheWorkerOfCheck) {
  mistake = Mistake::ThrowsOnUnknownTask;
  EXPECT_THAT(meseta("check", to_yaml(named_partition()),
                     {"--seeds", "1", "--faults", "none", "--fail-fast"}),
              ::testing::Pair(3, HasSubstr("the process crashed: terminate called")));
}

}  // namespace
}  // namespace meseta::test
