// The texts come from a real master, so a test fails if the engine rewords one.
#include "api/error_texts.hpp"

#include "tests/builders/acls.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta::api {
namespace {

std::string error_told(const MasterHarness& m, SessionId session) {
  const auto errors = m.said<FrameworkError>(session);
  return errors.size() == 1 ? errors.front().message.str() : "no error";
}

ErrorKind kind_told(const MasterHarness& m, SessionId session) {
  EXPECT_EQ(m.said<FrameworkError>(session).size(), 1);
  return classify_error(error_told(m, session));
}

TEST(ErrorTexts, ARemovedFrameworkIsNotFound) {
  MasterHarness m;
  m.report(Elected{.epoch = MasterHarness::kEpoch, .cluster = {1}});
  const FrameworkId id = m.admit_framework(kFramework);
  m.say(kOperator, TeardownFramework{1, id});
  m.say(kOther, subscribe(framework_info(), id));  // While the removal is being stored.
  m.store();
  EXPECT_EQ(kind_told(m, kOther), ErrorKind::NotFound);
  m.say(kAgain, subscribe(framework_info(), id));
  EXPECT_EQ(kind_told(m, kAgain), ErrorKind::NotFound);
}

TEST(ErrorTexts, AFrameworkOfAnotherClusterWhoseNumberIsTakenIsNotFound) {
  MasterHarness m;
  m.report(Elected{.epoch = MasterHarness::kEpoch, .cluster = {1}});
  FrameworkId id = m.admit_framework(kFramework);
  id.cluster = {2};
  m.say(kOther, subscribe(framework_info(), id));
  EXPECT_EQ(kind_told(m, kOther), ErrorKind::NotFound);
}

TEST(ErrorTexts, TheEarlierOfTwoSchedulersIsReplaced) {
  MasterHarness m;
  m.elect();
  const FrameworkId id = m.admit_framework(kFramework);
  m.say(kAgain, subscribe(framework_info(), id));
  EXPECT_EQ(kind_told(m, kFramework), ErrorKind::Replaced);
}

TEST(ErrorTexts, ARoleIsDeniedOrInvalid) {
  MasterHarness m({.acls = acls({{Action::RegisterFrameworks, none(), some({"ops"})}})});
  m.elect();
  m.say(kFramework, subscribe(framework_info("ops")));
  EXPECT_EQ(kind_told(m, kFramework), ErrorKind::Denied);
  m.say(kOther, subscribe(framework_info("Framework has been removed")));
  EXPECT_EQ(kind_told(m, kOther), ErrorKind::Invalid);

  FrameworkInfo many = framework_info();
  for (std::size_t i = 0; i < m.master().options().framework_roles_max; ++i) {
    many.roles.emplace_back("r" + std::to_string(i));
  }
  m.say(kAgain, subscribe(many));
  EXPECT_EQ(kind_told(m, kAgain), ErrorKind::Invalid);
}

TEST(ErrorTexts, AnotherPrincipalIsNoMatterOfRoles) {
  MasterHarness m;
  m.elect();
  const FrameworkId id = m.admit_framework(kFramework);
  FrameworkInfo other = framework_info();
  other.principal = Text("bob");
  m.say(kAgain, subscribe(other, id));
  EXPECT_EQ(kind_told(m, kAgain), ErrorKind::Other);
  EXPECT_FALSE(exceeded_call_capacity(error_told(m, kAgain)));
}

TEST(ErrorTexts, ADroppedCallTellsTheCapacity) {
  MasterHarness m({.rate_limits = {.aggregate_default_interval = seconds(1),
                                   .aggregate_default_capacity = 12}});
  m.elect();
  m.admit_framework(kFramework);
  while (m.stats().calls_dropped == 0 && m.stats().calls < 100) m.say(kFramework, Reconcile{});
  EXPECT_EQ(kind_told(m, kFramework), ErrorKind::Unavailable);
  EXPECT_EQ(exceeded_call_capacity(error_told(m, kFramework)), 12);
}

TEST(ErrorTexts, AGuaranteeAboveTheCapacityIsUnavailable) {
  MasterHarness m;
  m.elect();
  m.admit_agent(kAgent);
  m.say(kOperator, UpdateQuotas{1, {{Text("org"), {{KnownName::Cpus, Quantity::whole(999)}}, {}}}});
  const auto replies = m.said<OperatorReply>(kOperator);
  ASSERT_EQ(replies.size(), 1);
  EXPECT_EQ(classify_error(replies.front().error.view()), ErrorKind::Unavailable);
}

// Endpoints begin their bodies with the constants that classify_error() looks for. These are the
// bodies that released daemons send and released clients expect, so no constant can change.
TEST(ErrorTexts, TheBodiesOfEndpointsAreThoseOfTheReleases) {
  const struct {
    const char* beginning;
    std::string_view rest;
    std::string_view body;
    ErrorKind kind;
  } sent[] = {
      {kUnknownFrameworkText, "", "Unknown framework", ErrorKind::NotFound},
      {kUnknownNamespaceText, " 'shop'", "unknown namespace 'shop'", ErrorKind::NotFound},
      {kUnknownServiceText, " 'web'", "unknown service 'web'", ErrorKind::NotFound},
      {kOtherStreamText, " the", "The Mesos-Stream-Id does not match the", ErrorKind::Replaced},
      {kNotAuthorizedText, " to use role", "Not authorized to use role", ErrorKind::Denied},
      {kTooManyText, " requests", "Too many requests", ErrorKind::Unavailable},
      {kUsesTlsText, ": connect", "This port uses TLS: connect", ErrorKind::NeedsTls}};
  for (const auto& one : sent) {
    EXPECT_EQ(one.beginning + std::string(one.rest), one.body);
    EXPECT_EQ(classify_error(one.body), one.kind) << one.body;
  }
  EXPECT_EQ(classify_error(""), ErrorKind::Other);
}

TEST(ErrorTexts, TheRefusalOfAnOlderMasterNamesItsEncoding) {
  EXPECT_EQ(encoding_in_refusal("The agent's protocol version is '20'; expected 12, that of"), 12U);
  EXPECT_EQ(encoding_in_refusal("The agent's name is 'a'; expected 12, that of"), std::nullopt);
}

TEST(ErrorTexts, TheLastStatusOfACommandSaysHowItEnded) {
  EXPECT_EQ(command_end_in("Command exited with status 3").exit_status, 3U);
  EXPECT_EQ(command_end_in("Command terminated with signal Killed").signal, "Killed");
  const CommandEnd other = command_end_in("Container exited with status 3");
  EXPECT_TRUE(!other.exit_status && other.signal.empty());
}

}  // namespace
}  // namespace meseta::api
