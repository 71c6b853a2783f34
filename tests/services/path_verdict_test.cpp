#include "services/data/path_verdict.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "services/data/host_paths.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

using AgentStanding = PathFindings::Status;
using Names = std::vector<std::string>;

Service& add_mounting(State& state, const std::string& name, const std::vector<Volume>& volumes) {
  ServiceSpec spec = spec_of(name, 1);
  spec.task.volumes = volumes;
  bring_up(state, {spec});
  state.find(name)->project.name = "shop";
  return *state.find(name);
}

PathVerdict verdict_on(const State& state, const std::string& name,
                       const std::vector<PathFindings>& agents) {
  const Service& service = *state.find(name);
  const auto is_folder = [](const std::string& path) { return !path.ends_with(".sock"); };
  return judge_paths(path_group_of(state, service, service.target.task, is_folder), agents);
}

PathFindings agent_with(std::uint32_t number, std::map<std::string, PathKind> kinds,
                        AgentStanding standing = AgentStanding::Answered) {
  return {AgentId{number}, "n" + std::to_string(number), standing, true, std::move(kinds)};
}

RC_GTEST_PROP(PathVerdicts, NeverLetAServiceStartBesideAFolderThatItsDataAreNotIn, ()) {
  const auto below = [](int end) { return *rc::gen::resize(100, rc::gen::inRange(0, end)); };
  State state;
  add_mounting(state, "app", {{"/a", "/a"}});
  add_mounting(state, "backup", {{"/a", "/a", true}, {"/b", "/b"}});
  std::vector<PathFindings> agents;
  for (int left = 1 + below(4); left > 0; --left) {
    const auto kind = [&] { return static_cast<PathKind>(1 + below(3)); };
    agents.push_back(agent_with(left, {{"/a", kind()}, {"/b", kind()}},
                                static_cast<AgentStanding>(std::max(below(8) - 4, 0))));
  }
  const PathVerdict verdict = verdict_on(state, below(2) == 0 ? "app" : "backup", agents);
  RC_ASSERT(verdict.allowed.empty() == !verdict.wait_reason.empty());
  for (const PathFindings& chosen : agents) {
    if (!verdict.allowed.contains(chosen.agent)) continue;
    RC_ASSERT(verdict.starts_alone);
    if (chosen.status == AgentStanding::CannotAnswer) {
      RC_ASSERT(!verdict.warning.empty());
      continue;
    }
    RC_ASSERT(chosen.status == AgentStanding::Answered);
    for (const auto& [path, kind] : chosen.kinds) {
      for (const PathFindings& other : agents) {
        const bool has_answered = other.status == AgentStanding::Answered;
        if (has_answered) RC_ASSERT(other.kinds.at(path) <= kind);
        if (kind == PathKind::Missing) RC_ASSERT(has_answered);
        if (kind == PathKind::EmptyFolder) RC_ASSERT(other.status != AgentStanding::Absent);
      }
    }
  }
}

TEST(PathVerdicts, AServiceThatWasDownReturnsToItsFolderOrWaits) {
  State state;
  add_mounting(state, "app", {{"/srv/app", "/a"}}).bindings = {{.hostname = "n2", .used = true}};
  ASSERT_TRUE(make_change({.kind = Change::Kind::Down}, state));
  state.find("app")->bindings.clear();
  add_mounting(state, "app", {{"/srv/app", "/b"}});
  const auto with = [](std::uint32_t number, PathKind kind) {
    return agent_with(number, {{"/srv/app", kind}});
  };
  const PathFindings other = with(1, PathKind::Folder);
  EXPECT_EQ(verdict_on(state, "app", {other, with(2, PathKind::Folder)}).hostnames, Names{"n2"});
  for (const std::vector<PathFindings>& agents : {std::vector{other},
                                                  {other, with(2, PathKind::EmptyFolder)},
                                                  {other, with(2, PathKind::Missing)}})
    EXPECT_NE(verdict_on(state, "app", agents).wait_reason.find("data forget app"),
              std::string::npos);
  ASSERT_TRUE(make_change({.kind = Change::Kind::ForgetData, .subjects = {{"app"}}}, state));
  EXPECT_EQ(verdict_on(state, "app", {other}).hostnames, Names{"n1"});
}

TEST(PathVerdicts, AnUpdateDoesNotAddAFolderThatAnotherServiceUsesElsewhere) {
  State state;
  add_instance(add_mounting(state, "db", {{"/srv/db", "/a"}}), 1, "n2");
  add_instance(add_mounting(state, "web", {{"/srv/web", "/b"}}), 1, "n1");
  add_mounting(state, "web", {{"/srv/web", "/b"}, {"/srv/db", "/a"}});
  const std::map<std::string, PathKind> all{{"/srv/db", PathKind::Folder},
                                            {"/srv/web", PathKind::Folder}};
  const std::vector agents{agent_with(1, all), agent_with(2, all)};
  EXPECT_EQ(verdict_on(state, "web", agents).wait_reason,
            "its folders are on n1, which is not n2, where another service uses /srv/db");
  EXPECT_EQ(verdict_on(state, "db", agents).hostnames, Names{"n2"});
}

TEST(PathVerdicts, AServiceFollowsTheOneWithWhichItSharesAFolderButNotASocket) {
  State state;
  add_mounting(state, "backup", {{"/srv", "/a", true}});
  add_mounting(state, "proxy", {{"/d.sock", "/d"}});
  add_instance(add_mounting(state, "app", {{"/srv/app", "/a"}, {"/d.sock", "/d"}}), 1, "n2");
  const std::map<std::string, PathKind> all{
      {"/srv", PathKind::Folder}, {"/srv/app", PathKind::Folder}, {"/d.sock", PathKind::Other}};
  const std::vector agents{agent_with(1, all), agent_with(2, all)};
  EXPECT_EQ(verdict_on(state, "backup", agents).hostnames, Names{"n2"});
  EXPECT_EQ(verdict_on(state, "proxy", agents).hostnames, (Names{"n1", "n2"}));
  state.find("app")->terms.everywhere = true;
  EXPECT_EQ(verdict_on(state, "backup", agents).hostnames, (Names{"n1", "n2"}));
}

TEST(PathVerdicts, ABoundServiceStaysOnItsAgentAndWaitsIfAnotherOneHasItsNewPath) {
  State state;
  add_mounting(state, "app", {{"/a", "/a"}}).bindings.push_back({.hostname = "n1", .used = true});
  const PathFindings filled = agent_with(2, {{"/a", PathKind::Folder}});
  EXPECT_EQ(verdict_on(state, "app", {agent_with(1, {{"/a", PathKind::EmptyFolder}}), filled})
                .wait_reason,
            "");
  EXPECT_EQ(
      verdict_on(state, "app", {agent_with(1, {{"/a", PathKind::Missing}}), filled}).wait_reason,
      "its folders are on n1, which lacks /a; /a is on n2");
}

TEST(PathVerdicts, AServiceThatBeginsToShareAVolumeFollowsIt) {
  State state;
  add_mounting(state, "db", {}).target.task.data = {"data", 1};
  state.find("db")->volumes.push_back({.hostname = "n2"});
  Service& web = add_mounting(state, "web", {{"/a", "/a", true}});
  add_instance(web, 1, "n1");
  web.target.task.container.data_owner = "db";
  const std::map<std::string, PathKind> all{{"/a", PathKind::Other}};
  EXPECT_EQ(verdict_on(state, "web", {agent_with(1, all), agent_with(2, all)}).hostnames,
            Names{"n2"});
}

TEST(PathVerdicts, AFileIsNeverCreatedAsAFolder) {
  State state;
  add_mounting(state, "app", {{"/Caddyfile", "/a"}}).path_home.files = {"/Caddyfile"};
  EXPECT_EQ(
      verdict_on(state, "app", {agent_with(1, {{"/Caddyfile", PathKind::Missing}})}).wait_reason,
      "no agent has the file /Caddyfile; put it there, or name it as ./FILE");
}

class HostPathsTest : public ::testing::Test, public Host {
 protected:
  HostPathsTest() {
    add_mounting(state_, "app", {{"/a", "/a"}});
    paths_.set_agents(
        std::vector<KnownAgent>{{AgentId{1}, make_ref(AgentInfo{.hostname = Text("n1")})},
                                {AgentId{2}, make_ref(AgentInfo{.hostname = Text("n2")})}});
  }
  Text payload(const Service& /*service*/, const TaskSpec& /*task*/,
               const Instance& /*instance*/) override {
    return {};
  }
  [[nodiscard]] bool can_query_paths() const override { return true; }
  [[nodiscard]] std::vector<Ref<AgentInfo>> absent_agents() const override { return absent_; }

  Service& app() { return *state_.find("app"); }
  const PathVerdict& judge(Duration since) {
    ++app().revision;
    return *paths_.judge(state_, app(), app().target.task, Time{} + since);
  }
  void answer(std::uint32_t agent, PathKind kind) {
    paths_.note_answer(AgentId{agent}, {{"", {"/a"}}, {kind}});
  }

  State state_;
  HostPaths paths_{*this, nullptr};
  std::vector<Ref<AgentInfo>> absent_;
};

TEST_F(HostPathsTest, AFolderIsCreatedOnlyAfterAllAgentsHaveAnsweredAndTheServiceStaysThere) {
  EXPECT_EQ(judge(seconds(0)).wait_reason, "checks which agents have /a");
  answer(1, PathKind::Missing);
  EXPECT_EQ(judge(seconds(0)).wait_reason, "checks which agents have /a");
  answer(2, PathKind::Missing);
  absent_.push_back(make_ref(AgentInfo{.hostname = Text("n3")}));
  EXPECT_EQ(
      judge(seconds(1)).wait_reason,
      "/a may be on n3, which is unavailable; if it is not, name the right agent in a constraint");
  absent_.clear();
  EXPECT_EQ(judge(seconds(1)).hostnames, (Names{"n1", "n2"}));
  Instance& first = add_instance(app(), 1, "n2");
  first.agent = AgentId{2};
  paths_.note_launch(app(), first, Time{});
  EXPECT_EQ(app().notices.begin()->first,
            "no agent had /a, so the service creates that folder on n2 and stays on that agent");
  static_cast<void>(update_path_home(app(), Time{}));
  app().instances.clear();
  ++app().failures;
  static_cast<void>(update_path_home(app(), Time{}));
  answer(1, PathKind::Folder);
  EXPECT_EQ(judge(seconds(2)).hostnames, Names{"n2"});
}

TEST_F(HostPathsTest, ANewVersionDoesNotRelyOnEarlierAnswers) {
  static_cast<void>(judge(seconds(0)));
  answer(1, PathKind::Folder);
  answer(2, PathKind::Missing);
  EXPECT_EQ(judge(seconds(1)).hostnames, Names{"n1"});
  add_mounting(state_, "app", {{"/a", "/b"}});
  EXPECT_EQ(judge(seconds(2)).wait_reason, "checks which agents have /a");
}

TEST_F(HostPathsTest, AnAgentThatNeverAnswersIsUsedWithAWarningAndOneThatStopsIsWaitedFor) {
  static_cast<void>(judge(seconds(0)));
  answer(1, PathKind::Missing);
  EXPECT_EQ(judge(HostPaths::kAnswerTimeout).hostnames, Names{"n2"});
  EXPECT_TRUE(
      app().notices.begin()->first.starts_with("warning: n2 cannot tell whether /a exists"));
  answer(2, PathKind::Folder);
  static_cast<void>(judge(minutes(1)));
  answer(1, PathKind::Missing);
  EXPECT_TRUE(judge(minutes(1) + HostPaths::kAnswerTimeout)
                  .wait_reason.starts_with("/a may be on n2, which is unavailable"));
}

}  // namespace
}  // namespace meseta::services
