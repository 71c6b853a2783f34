#include "services/reconcile/registry_logins.hpp"

#include <gmock/gmock.h>

#include "services/reconcile/image_pulls.hpp"
#include "services/report/agent_remarks.hpp"
#include "services/report/condition.hpp"
#include "services/report/service_conditions.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct RegistryLogins : testing::Test {
  RegistryLogins() { ready_service(state, spec_of("web", 1)); }

  std::string up_with(std::vector<RegistryLogin> logins) {
    ServiceSpec spec = spec_of("web", 1);
    spec.logins = std::move(logins);
    return bring_up(state, {spec});
  }
  Service& web() { return *state.find("web"); }

  State state;
};

TEST_F(RegistryLogins, ANewLoginReplacesOnlyThatOfItsRegistryAndMakesNoVersion) {
  EXPECT_EQ(up_with({{"b", "1"}, {"a", "2"}}), "web: changed; stores the login for b and a\n");
  EXPECT_EQ(up_with({{"b", "3"}}), "web: changed; stores the login for b\n");
  EXPECT_EQ(up_with({{"b", "3"}}), "web: unchanged\n");
  EXPECT_EQ(up_with({}), "web: unchanged\n");
  EXPECT_THAT(web().logins, ElementsAre(RegistryLogin{"a", "2"}, RegistryLogin{"b", "3"}));
  EXPECT_EQ(web().versions, 1);
  EXPECT_EQ(web().stage, Service::Stage::Done);
}

TEST_F(RegistryLogins, TheyGoOnRequestAndWithTheirService) {
  up_with({{"a", "1"}});
  EXPECT_EQ(up_with(removal_of_logins()), "web: changed; forgets the login for a\n");
  EXPECT_EQ(up_with(removal_of_logins()), "web: unchanged\n");
  up_with({{"a", "1"}});
  answer_to({.kind = Change::Kind::Down}, state);
  EXPECT_THAT(web().logins, IsEmpty());
}

TEST_F(RegistryLogins, AServiceThatNewlyNamesARegistryTakesTheLoginOfItsNamespace) {
  ServiceSpec first = spec_of("first", 1);
  first.task.image = "a.example/first";
  first.logins = {{"a.example", "1"}};
  ServiceSpec second = spec_of("second", 1);
  second.task.image = "docker.io/team/second";
  second.logins = {{"registry-1.docker.io", "2"}};
  bring_up(state, {first, second});
  const auto logins_after = [&](const char* image, std::vector<RegistryLogin> given = {}) {
    ServiceSpec spec = spec_of("api", 1);
    spec.task.image = image;
    spec.logins = std::move(given);
    bring_up(state, {spec});
    return state.find("api")->logins;
  };
  for (const char* const image : {"b.example/app", "redis", "library/redis", "other/app"})
    EXPECT_THAT(logins_after(image), IsEmpty()) << image;
  EXPECT_THAT(logins_after("a.example/app:1"), ElementsAre(RegistryLogin{"a.example", "1"}));
  EXPECT_THAT(logins_after("a.example/app:1", removal_of_logins()), IsEmpty());
  EXPECT_THAT(logins_after("a.example/app:2"), IsEmpty());
  EXPECT_THAT(logins_after("team/app"), ElementsAre(RegistryLogin{"registry-1.docker.io", "2"}));
  EXPECT_THAT(logins_after("a.example/app", {{"a.example", "own"}}),
              testing::Contains(RegistryLogin{"a.example", "own"}));
}

TEST_F(RegistryLogins, AnAgentThatLacksTheImageIsNotSaidToHaveAnOldOne) {
  const EndCause denied{.kind = EndCause::Kind::NoLogin, .text = "denied"};
  Instance ended = web().instances.front();
  ended.pulls = true;
  EXPECT_TRUE(try_pull_fallback(web(), ended, denied));
  ended.pulls = false;
  Instance elsewhere = ended;
  elsewhere.hostname += "2";
  EXPECT_FALSE(try_pull_fallback(web(), elsewhere, denied));
  EXPECT_THAT(web().pull_warning, HasSubstr("may be old"));
  web().instances.front().agent = AgentId::from_word(99);
  EXPECT_FALSE(try_pull_fallback(web(), ended, denied));
  EXPECT_THAT(web().pull_warning, HasSubstr("may be old"));
  web().instances.front().agent = ended.agent;
  EXPECT_FALSE(try_pull_fallback(web(), ended, denied));
  EXPECT_EQ(web().pull_warning, "");
}

TEST_F(RegistryLogins, AnOldImageIsReportedOnlyOnceAnInstanceHasRun) {
  web().pull_warning = "it may be old";
  web().stage = Service::Stage::Rolling;
  EXPECT_TRUE(has_condition(conditions_of(state, web()), ConditionKind::OldImage));
  web().instances.clear();
  EXPECT_FALSE(has_condition(conditions_of(state, web()), ConditionKind::OldImage));
}

TEST_F(RegistryLogins, TheirNumberAndTheirSizeAreLimited) {
  EXPECT_THAT(up_with({{"0", std::string(kLoginBytesPerServiceMax + 1, 'x')}}),
              HasSubstr("refused"));
  for (std::size_t i = 0; i < kLoginsPerServiceMax; ++i)
    EXPECT_THAT(up_with({{std::to_string(i), "1"}}), HasSubstr("stores"));
  EXPECT_THAT(up_with({{"more", "1"}}), HasSubstr("--forget-registry-auth"));
  EXPECT_EQ(web().logins.size(), kLoginsPerServiceMax);
}

TEST_F(RegistryLogins, TheFlagIsNamedByTheCauseThatTheAgentReportsAndNotByItsWords) {
  const auto text_of_end = [&](const char* told, const char* words) {
    const StatusUpdate status{.state = TaskState::Failed,
                              .reason = StatusReason::ContainerLaunchFailed,
                              .message = Text(words),
                              .details = make_ref(StatusDetails{.data = encode_remarks("", told)})};
    EndCause cause = cause_of_end(web().instances.front(), status);
    advise_on_login(web(), true, cause);
    return cause.text;
  };
  EXPECT_THAT(text_of_end(kLoginCause, "no"), HasSubstr("--with-registry-auth"));
  EXPECT_EQ(text_of_end(kImageCause, "image app: access denied"), "image app: access denied");
  up_with({{"a", "1"}});
  EXPECT_THAT(text_of_end(kLoginCause, "no"), HasSubstr("stored login"));
}

}  // namespace
}  // namespace meseta::services
