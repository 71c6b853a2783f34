#include "services/history/version_history.hpp"

#include <gmock/gmock.h>

#include "services/rollout.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services::version_history_test {
namespace {

using testing::HasSubstr;

std::string roll_back(State& state, std::uint32_t version) {
  return answer_to(
      {.kind = Change::Kind::Rollback, .subjects = {{.name = "web", .version = version}}}, state);
}

TEST(VersionHistory, HasTheLatestVersionsAndTheGoodOne) {
  State state;
  ready_service(state, spec_of("web", 1));
  for (int i = 2; i <= 12; ++i) bring_up(state, {spec_of("web", 1, std::to_string(i))});
  const auto history = history_of(*state.find("web"));
  ASSERT_EQ(history.size(), kHistorySizeMax + 1);
  EXPECT_EQ(history[0].outcome, "good");
  EXPECT_EQ(history[1].version, 3);
  EXPECT_THAT(history[1].changes, testing::ElementsAre("command"));
  EXPECT_THAT(roll_back(state, 2), HasSubstr("refused: 'web' has no version 2"));
  EXPECT_EQ(roll_back(state, 3), "web: rolls back to version 3; changes command\n");
  EXPECT_EQ(state.find("web")->target.task.command, "3");
}

TEST(Canary, RunsBesideAllOldInstancesUntilItIsPromoted) {
  State state;
  ready_service(state, spec_of("web", 2)).terms.update.canary = 1;
  answer_to({.kind = Change::Kind::Restart, .subjects = {{"web"}}}, state);
  const Change promote{.kind = Change::Kind::Promote, .subjects = {{"web"}}};
  state.find("web")->stage = Service::Stage::Rolling;
  EXPECT_THAT(answer_to(promote, state), HasSubstr("is not healthy yet"));
  const auto listed = [&] {
    static_cast<void>(advance_rollout(*state.find("web"), Publication::Current, {}));
    return status_of(state, *state.find("web")).healthy;
  };
  EXPECT_EQ(launchable(*state.find("web")), 1);
  add_instance(*state.find("web"), 2);
  EXPECT_EQ(listed(), 3);
  EXPECT_EQ(launchable(*state.find("web")), 0);
  EXPECT_TRUE(is_settled(state, *state.find("web")));
  answer_to(promote, state);
  EXPECT_EQ(listed(), 2);
}

}  // namespace
}  // namespace meseta::services::version_history_test
