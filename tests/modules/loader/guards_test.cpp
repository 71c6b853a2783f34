#include "modules/loader/guards.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "modules/loader/modules.hpp"
#include "tests/builders/allocation.hpp"
#include "tests/builders/resources.hpp"

namespace meseta::guards_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class Guards : public ::testing::Test {
 protected:
  Guards() { modules_.on_failure(noting()); }

  ModuleFailed noting() {
    return [this](const std::string& name, const std::string& why) {
      failures_.push_back(name + ": " + why);
    };
  }
  template <class Interface>
  ModuleInstance<Interface> sample(const std::string& name, const ModuleParameters& parameters) {
    const std::vector<LibraryRequest> library{
        {.file = SAMPLE_MODULES "/libkind_samples.so", .modules = {{name, parameters}}}};
    EXPECT_EQ(refusal(modules_.load(library)), "");
    EXPECT_EQ(refusal(modules_.check(name)), "");
    return modules_.create<Interface>(name).value();
  }
  std::shared_ptr<Hook> three_hooks(const std::string& second_does) {
    std::vector<ModuleInstance<Hook>> chain;
    chain.push_back(sample<Hook>("marker", {{"mark", "a"}}));
    chain.push_back(sample<Hook>("second_marker", {{"mark", "b"}, {"does", second_does}}));
    chain.push_back(sample<Hook>("third_marker", {{"mark", "c"}}));
    return guarded(std::move(chain));
  }
  // An object of the test in the place of a module.
  template <class Interface, class Own>
  std::shared_ptr<Interface> own(std::unique_ptr<Own> object) {
    return guarded(ModuleInstance<Interface>{"own", nullptr, std::move(object), noting()});
  }

  Modules modules_;
  std::vector<std::string> failures_;
};

TEST_F(Guards, AModuleIsSelectedByNameAndKind) {
  static_cast<void>(sample<Hook>("marker", {}));
  EXPECT_EQ(refusal(modules_.create<Hook>("other")),
            "unknown module 'other'; expected marker or a module of the kind hook that --modules "
            "loads");
  EXPECT_EQ(refusal(modules_.select_authorizer("marker")),
            "module 'marker': its kind is hook; expected the kind authorizer");
  EXPECT_EQ(refusal(modules_.select_authorizer("local")), "");
  EXPECT_EQ(modules_.authorizer(), nullptr);
}

TEST_F(Guards, AnAuthorizerThatThrowsIsReported) {
  const auto rules =
      guarded(sample<AuthorizationPolicy>("rules", {{"action", "run_tasks"}, {"does", "throw"}}));
  EXPECT_EQ(rules->permits({.action = "view_flags"}), true);
  EXPECT_FALSE(rules->permits({.action = "run_tasks"}).has_value());
  EXPECT_THAT(failures_, ElementsAre("rules: permits() threw an exception: out of order"));
}

TEST_F(Guards, TheFirstPrincipalCountsAndClientsDoNotSeeFailures) {
  std::vector<ModuleInstance<HttpAuthenticator>> chain;
  chain.push_back(sample<HttpAuthenticator>("header", {{"does", "throw"}}));
  chain.push_back(sample<HttpAuthenticator>("second_header", {}));
  const auto both = guarded(std::move(chain));
  EXPECT_EQ(both->authenticate({.headers = {{"x-user", "ann"}}}).value(), "ann");
  EXPECT_EQ(refusal(both->authenticate({})), "the authenticator has failed; see the daemon's log");
  EXPECT_THAT(failures_.at(0), HasSubstr("out of order"));
}

TEST_F(Guards, APrincipalHasAtMost1024BytesAndNoControlCharacters) {
  std::vector<ModuleInstance<HttpAuthenticator>> chain;
  chain.push_back(sample<HttpAuthenticator>("header", {}));
  const auto header = guarded(std::move(chain));
  const auto as = [&](const std::string& user) {
    return header->authenticate({.headers = {{"x-user", user}}});
  };
  EXPECT_TRUE(as(std::string(1024, 'a')));
  EXPECT_EQ(refusal(as("locked")), "the account is locked");
  EXPECT_THAT(failures_, IsEmpty());
  for (const std::string& user : {std::string(1025, 'a'), std::string(), std::string("a\nb")}) {
    EXPECT_FALSE(as(user));
  }
  EXPECT_EQ(failures_.size(), 3U);
}

TEST_F(Guards, HooksAreCalledInOrder) {
  NamedValues labels{{"marks", "-"}};
  EXPECT_TRUE(three_hooks("")->task_labels({}, labels));
  EXPECT_EQ(labels, (NamedValues{{"marks", "-abc"}}));
  EXPECT_THAT(failures_, IsEmpty());
}

TEST_F(Guards, TheChangesOfAHookThatRefusesAreDropped) {
  Resources amounts = resources("mem:10");
  EXPECT_TRUE(three_hooks("refuse")->task_resources({}, amounts));
  EXPECT_EQ(amounts, resources("mem:12"));
  EXPECT_THAT(failures_, ElementsAre("second_marker: task_resources(): no marks today"));
}

TEST_F(Guards, TheChangesOfAHookThatThrowsAreDropped) {
  NamedValues labels;
  EXPECT_TRUE(three_hooks("throw")->task_labels({}, labels));
  EXPECT_EQ(labels, (NamedValues{{"marks", "ac"}}));
}

TEST_F(Guards, InvalidChangesOfAHookAreDropped) {
  const auto hooks = three_hooks("break");
  NamedValues variables;
  Resources amounts = resources("cpus:1");
  Attributes attributes;
  EXPECT_TRUE(hooks->task_environment({}, variables) && hooks->agent_resources({}, amounts) &&
              hooks->agent_attributes({}, attributes));
  EXPECT_EQ(variables.size(), 2U);
  EXPECT_EQ(amounts, resources("cpus:1;marks:2"));
  EXPECT_EQ(to_string(attributes), "a:yes;c:yes");
  EXPECT_THAT(failures_, ElementsAre(HasSubstr("variable 'A=B'"), HasSubstr("no resources"),
                                     HasSubstr("invalid attributes")));
}

TEST_F(Guards, AFrameworkCannotMakeAHookFail) {
  NamedValues variables{{"", std::string(2U << 20U, 'x')}};
  EXPECT_TRUE(three_hooks("")->task_environment({}, variables));
  EXPECT_EQ(variables.size(), 4U);
}

TEST(CheckVariables, TheyHaveAtMostOneMebibyte) {
  EXPECT_TRUE(check_variables({{"A", std::string((1U << 20U) - 2, 'x')}}));
  EXPECT_FALSE(check_variables({{"A", std::string((1U << 20U) - 1, 'x')}}));
  EXPECT_FALSE(check_variables({{"A", std::string(1, '\0')}}));
}

struct FixedSetup final : IsolatorModule {
  explicit FixedSetup(ContainerSetup its) : setup(std::move(its)) {}
  [[nodiscard]] Result<ContainerSetup> prepare(const NewContainer& /*container*/) const override {
    return setup;
  }
  ContainerSetup setup;
};

TEST_F(Guards, ASetupIsChecked) {
  const auto error = [&](const ContainerSetup& setup) {
    return refusal(own<IsolatorModule>(std::make_unique<FixedSetup>(setup))->prepare({}));
  };
  EXPECT_EQ(error({.inspect_interval = milliseconds(1)}) + error({.inspect_interval = days(1)}),
            "");
  EXPECT_THAT(error({.inspect_interval = microseconds(999)}), HasSubstr("inspect_interval"));
  EXPECT_THAT(error({.inspect_interval = days(1) + Duration{1}}), HasSubstr("inspect_interval"));
  EXPECT_EQ(error({.mounts = {{"", "/a"}, {"/b", "/c"}}}), "");
  EXPECT_THAT(error({.mounts = {{"b", "/c"}}}), HasSubstr("expected absolute paths"));
  EXPECT_THAT(error({.cgroups = {{"pids", "../pids.max", "1"}}}), HasSubstr("without '/'"));
  EXPECT_THAT(error({.environment = {{"", "x"}}}), HasSubstr("variable ''"));
}

TEST_F(Guards, ExceptionsOfContainerModulesBecomeRefusals) {
  const std::string why = "prepare() threw an exception: out of order";
  EXPECT_EQ(refusal(guarded(sample<IsolatorModule>("keeper", {{"does", "throw"}}))->prepare({})),
            why);
  EXPECT_EQ(
      refusal(guarded(sample<ContainerizerModule>("wrapper", {{"does", "throw"}}))->prepare({})),
      why);
}

TEST_F(Guards, AContainerizersProgramIsNotSearchedFor) {
  const auto wrapper = guarded(sample<ContainerizerModule>("wrapper", {{"does", "search"}}));
  EXPECT_THAT(refusal(wrapper->prepare({.image = "alpine"})), HasSubstr("an absolute path"));
}

struct FixedEstimate final : ResourceEstimator {
  explicit FixedEstimate(std::string_view text) : lent(resources(text).scalars()) {}
  [[nodiscard]] Result<Quantities> estimate(const AgentLoad& /*load*/) override { return lent; }
  Quantities lent;
};

TEST_F(Guards, AnAgentLendsOnlyScalarsThatItHasAndNoGpus) {
  const auto error = [&](std::string_view text) {
    return refusal(own<ResourceEstimator>(std::make_unique<FixedEstimate>(text))
                       ->estimate({.total = resources("cpus:2;gpus:1")}));
  };
  EXPECT_EQ(error("cpus:20"), "");
  EXPECT_THAT(error("cpus:1;mem:1"), HasSubstr("cannot lend 'mem'"));
  EXPECT_THAT(error("gpus:1"), HasSubstr("cannot lend 'gpus'"));
  EXPECT_EQ(failures_.size(), 2U);
}

struct EvictAll final : QosController {
  [[nodiscard]] Result<std::vector<Eviction>> evictions(const AgentLoad& /*load*/) override {
    return std::vector<Eviction>{{"owner", ""}, {"borrower", ""}, {"unknown", ""}};
  }
};

TEST_F(Guards, OnlyContainersWithRevocableResourcesAreEvicted) {
  const AgentLoad load{
      .containers = {{.id = "owner", .resources = resources("cpus:1")},
                     {.id = "borrower", .resources = revocable(resources("cpus:1"))}}};
  const auto evictions = own<QosController>(std::make_unique<EvictAll>())->evictions(load).value();
  ASSERT_EQ(evictions.size(), 1U);
  EXPECT_EQ(evictions[0].container, "borrower");
  EXPECT_THAT(failures_, ElementsAre(HasSubstr("'owner' is no"), HasSubstr("'unknown' is no")));
}

}  // namespace
}  // namespace meseta::guards_test
