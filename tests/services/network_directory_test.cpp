#include "services/network/network_directory.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "services/change.hpp"
#include "services/network/network_changes.hpp"
#include "services/network/network_reach.hpp"

namespace meseta::services::network_directory_test {
namespace {

using ::testing::HasSubstr;

Service service_in(std::vector<JoinedNetwork> networks, const std::string& name = "web") {
  Service service{.name = name};
  service.target.task.private_network = true;
  service.terms.networks = std::move(networks);
  service.address = 1;
  return service;
}

JoinedNetwork edge(std::vector<std::string> shared_with = {}) {
  return {.name = "edge", .external = true, .shared_with = std::move(shared_with)};
}

class NetworkDirectoryTest : public ::testing::Test {
 protected:
  void put(const std::string& space, const std::string& owner, Service service) {
    states_[space].services = {std::move(service)};
    directory_.put(space, owner, states_[space]);
  }
  std::string said_in(const std::string& space, const ClusterAbilities* cluster = nullptr) {
    std::string text;
    for (const Condition& one :
         directory_.conditions_of(space, states_[space].services[0], cluster))
      text += one.what + "; " + one.remedy;
    return text;
  }

  NetworkDirectory directory_;
  std::map<std::string, State> states_;
};

TEST_F(NetworkDirectoryTest, AnExternalNetworkIsReportedWhileItJoinsNobody) {
  put("front", "ann", service_in({edge()}));
  put("other", "ann", service_in({}));
  EXPECT_THAT(said_in("front"), HasSubstr("joins no other namespace"));
  EXPECT_TRUE(directory_.take_changed("front") && directory_.take_changed("other"));
  put("blog", "ann", service_in({{"edge"}}));
  EXPECT_EQ(said_in("front") + said_in("blog"), "");
  EXPECT_TRUE(directory_.take_changed("front"));
  EXPECT_FALSE(directory_.take_changed("other"));
  put("blog", "ann", service_in({{"edge"}}, "renamed"));
  EXPECT_FALSE(directory_.take_changed("front"));
  directory_.put("blog", "ann", {});
  EXPECT_TRUE(directory_.take_changed("front"));
  EXPECT_NE(said_in("front"), "");
}

TEST_F(NetworkDirectoryTest, OtherOwnersAreToldHowToAgree) {
  put("front", "ann", service_in({edge()}));
  put("blog", "bob", service_in({edge({"front"})}));
  EXPECT_THAT(said_in("front"), HasSubstr("each lists the other in `shared_with`"));
  EXPECT_THAT(said_in("blog"), HasSubstr("add blog to `shared_with` of the network in front"));
  put("shop", "cid", service_in({edge({"front"})}));
  put("front", "ann", service_in({edge({"blog", "shop"})}));
  EXPECT_EQ(said_in("front") + said_in("blog") + said_in("shop"), "");
}

TEST_F(NetworkDirectoryTest, NothingShowsWhetherANamespaceOfAnotherOwnerExists) {
  for (const JoinedNetwork& network : {edge(), edge({"secret"})}) {
    directory_.put("secret", "bob", {});
    put("front", "ann", service_in({network}));
    const std::string alone = said_in("front");
    put("secret", "bob", service_in({edge()}));
    EXPECT_EQ(said_in("front"), alone);
  }
}

TEST_F(NetworkDirectoryTest, TheNetworksOfAProjectHaveTheNamesThatDockerGivesThem) {
  Service plain = service_in({});
  plain.project.name = "my-app";
  put("team", "ann", plain);
  for (const char* const name : {"my_app_default", "myapp_default", "team_default"}) {
    put("front", "ann", service_in({{.name = name, .external = true}}));
    EXPECT_EQ(said_in("front"), "") << name;
  }
  plain.project.names_namespace = true;
  put("team", "ann", plain);
  put("front", "ann", service_in({{.name = "my-app_default", .external = true}}));
  EXPECT_NE(said_in("front"), "");
  EXPECT_TRUE(is_private_to_project({"my_app_back"}, "team", "my-app"));
  EXPECT_TRUE(is_private_to_project({"myapp.bridge"}, "team", "my-app"));
  EXPECT_FALSE(is_private_to_project({"my_apple_back"}, "team", "my-app"));
}

TEST_F(NetworkDirectoryTest, AnOlderAgentInAJoinedDefaultNetworkIsReported) {
  ClusterAbilities cluster{.groups = {{}}, .group_of = {{AgentId(), 0}}};
  cluster.groups[0].abilities.lacks[Ability::NetworkParts] = {"it is old", "upgrade it"};
  Service plain = service_in({});
  plain.instances.emplace_back().hostname = "n1";
  put("blog", "ann", plain);
  EXPECT_EQ(said_in("blog", &cluster), "");
  put("front", "ann", service_in({{.name = "blog_default", .external = true}}));
  EXPECT_EQ(said_in("front", &cluster), "");
  EXPECT_THAT(said_in("blog", &cluster), HasSubstr("does not join front on n1"));
}

TEST_F(NetworkDirectoryTest, AServiceWithOnlyInternalNetworksPublishesNothing) {
  Service service = service_in({{.name = "back", .internal = true}});
  service.terms.published = {{.port = 80, .to = 80}};
  put("shop", "ann", service);
  EXPECT_THAT(said_in("shop"), HasSubstr("not published"));
  EXPECT_TRUE(network_entry_of("shop", service).value_or(NetworkEntry()).published.empty());
  service.terms.networks.push_back({"front"});
  put("shop", "ann", service);
  EXPECT_EQ(said_in("shop"), "");
  EXPECT_EQ(network_entry_of("shop", service).value_or(NetworkEntry()).published.size(), 1U);
}

TEST_F(NetworkDirectoryTest, AServiceThatDockerWouldCutOffIsToldThatItReachesTheOutside) {
  put("shop", "ann", service_in({{.name = "edge", .internal = true}}));
  put("worker", "ann", service_in({edge()}));
  EXPECT_THAT(said_in("worker"), HasSubstr("another file defines edge as internal"));
  put("worker", "ann", service_in({edge(), {"own"}}));
  EXPECT_EQ(said_in("worker"), "");
  put("worker", "ann", service_in({{.name = "edge", .internal = true, .external = true}}));
  EXPECT_EQ(said_in("worker"), "");
  put("other", "bob", service_in({edge({"shop"})}));
  EXPECT_THAT(said_in("other"), ::testing::Not(HasSubstr("internal")));
  put("shop", "ann", service_in({{.name = "edge", .internal = true, .shared_with = {"other"}}}));
  EXPECT_THAT(said_in("other"), HasSubstr("as internal"));
}

TEST(JoinedNetworks, OneOfAProjectStaysPrivateInANamespaceThatTheUserNames) {
  Service service = service_in({{"shop_back"}});
  service.project = {.name = "shop", .names_namespace = true};
  EXPECT_TRUE(is_private_to_project({"shop_back"}, "staging", network_project_of(service)));
}

TEST(JoinedNetworks, UpWarnsOfAServiceThatItCutsOffAndOfAProjectThatItJoins) {
  State state{.services = {service_in({}, "db"), service_in({}, "worker")}};
  for (Service& one : state.services) one.project.name = "shop";
  Stack stack{.services = {{.name = "db", .task = {.private_network = true}}},
              .space = "team",
              .project = {.name = "shop"}};
  EXPECT_EQ(network_warnings(stack, state), "");
  stack.services[0].terms.networks = {{"shop_back"}};
  EXPECT_THAT(network_warnings(stack, state), HasSubstr("worker: warning: it has no `networks`"));
  stack.services = {{.name = "wiki", .task = {.private_network = true}}};
  stack.project.name = "wiki";
  EXPECT_THAT(network_warnings(stack, state),
              HasSubstr("its project shop shares the namespace's default"));
}

TEST(JoinedNetworks, InstancesKeepThemWhileTheirServiceLeavesThePrivateNetwork) {
  ServiceSpec spec{.name = "web", .task = {.command = "one", .private_network = true}};
  spec.terms.networks = {{.name = "back", .internal = true}};
  State state;
  ASSERT_TRUE(make_change({.stack = {.services = {spec}}}, state));
  ASSERT_TRUE(make_change({.stack = {.services = {{"web", {.command = "one"}}}}}, state));
  EXPECT_EQ(state.services[0].terms.networks, spec.terms.networks);
}

TEST(JoinedNetworks, AServiceCannotUseOneWithWhichItSharesNone) {
  State state{.services = {service_in({{"back"}}, "db"), service_in({{"front"}})}};
  state.services[1].target.task.uses = {"db"};
  EXPECT_FALSE(check_private_network(state));
  state.services[1].terms.networks.push_back({"back"});
  EXPECT_TRUE(check_private_network(state));
}

}  // namespace
}  // namespace meseta::services::network_directory_test
