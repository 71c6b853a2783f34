#include "services/offer_pool.hpp"

#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>

#include "engine/resources/text_form.hpp"
#include "services/policy.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

// An expression matches the texts that begin with it.
class PrefixMatchers final : public TextMatchers {
  struct Prefix final : TextMatcher {
    explicit Prefix(std::string_view its_text) : text(its_text) {}
    [[nodiscard]] bool matches(std::string_view other) const override {
      return other.starts_with(text);
    }
    std::string text;
  };
  Result<std::unique_ptr<TextMatcher>> compile(std::string_view regex) override {
    return std::make_unique<Prefix>(regex);
  }
};

class OfferPoolTest : public testing::Test {
 protected:
  OfferPoolTest() { ready_service(state_, spec_of("web", 0)); }

  void offer(const char* host, const char* resources, const char* attributes = "",
             Unavailability away = {}) {
    const AgentInfo agent{.hostname = Text(host),
                          .attributes = *parse_attributes(attributes),
                          .domain = Text("eu/west")};
    const Offer made{.agent = {1, static_cast<std::uint32_t>(*host)},
                     .info = make_ref(agent),
                     .role = Text("*"),
                     .resources = *parse_resources(resources),
                     .unavailability = away};
    pool_.add({&made, 1}, {});
  }

  void tell_totals(const std::map<char, const char*>& totals) {
    std::vector<KnownAgent> agents;
    agents.reserve(totals.size());
    for (const auto& [host, total] : totals) {
      agents.push_back({{1, static_cast<std::uint32_t>(host)},
                        make_ref(AgentInfo{.resources = *parse_resources(total)})});
    }
    pool_.set_agents(agents);
  }

  // The hosts of so many instances, and what the next one lacks.
  std::string place(std::uint32_t count, Duration after = OfferPool::kGathering) {
    Service& web = *state_.find("web");
    std::string hosts;
    for (const auto& one : pool_.place(web, task_, count, 0, Time{} + after)) {
      hosts += pool_.offer(one).info->hostname.str();
    }
    return web.obstacle.empty() ? hosts : hosts + ": " + web.obstacle;
  }

  State state_;
  TaskSpec task_{.resources = "cpus:1"};
  OfferPool pool_{std::make_shared<PrefixMatchers>()};
};

TEST_F(OfferPoolTest, SpreadsByPlaceAndThenByHost) {
  offer("a", "cpus:9", "rack:1");
  offer("b", "cpus:9", "rack:1");
  offer("c", "cpus:9", "rack:2");
  offer("d", "cpus:9");
  task_.spread = "rack";
  EXPECT_EQ(place(4), "acbc");
}

TEST_F(OfferPoolTest, AnInstanceWithAllGpusTakesOnlyAnAgentWhoseGpusAreAllFree) {
  tell_totals({{'a', "cpus:9;gpus:4"}, {'b', "cpus:9;gpus:2"}, {'c', "cpus:9"}});
  offer("a", "cpus:9;gpus:3");
  offer("b", "cpus:9;gpus:2");
  offer("c", "cpus:9");
  offer("d", "cpus:9;gpus:1");  // Its total is not known yet.
  task_.resources = "cpus:1;gpus:1";
  task_.container.all_gpus = true;
  EXPECT_THAT(place(2), testing::AllOf(testing::StartsWith("b: "), testing::HasSubstr("gpus")));
}

TEST_F(OfferPoolTest, ASecondInstanceInAPlaceWaitsForMoreOffers) {
  offer("a", "cpus:9");
  task_.spread = "hostname";
  EXPECT_EQ(place(2, OfferPool::kGathering - Duration{1}), "a");
}

TEST_F(OfferPoolTest, SaysWhatIsMissing) {
  offer("a", "cpus:2.5");
  EXPECT_EQ(place(3), "aa: a lacks cpus");
}

TEST_F(OfferPoolTest, KeepsTheLimitOfAPlace) {
  offer("a", "cpus:9");
  offer("b", "cpus:9");
  task_.spread = "zone";
  task_.spread_max = 1;
  EXPECT_EQ(place(2), "a: west already has as many instances as spread allows");
}

TEST_F(OfferPoolTest, UsesAgentsWhereLaunchesHaveFailedLastAndOneAtATime) {
  state_.find("web")->suspects.agents[{1, 'a'}] = {.version = 1, .failures = 1, .avoided = true};
  pool_.set_failing_agents({{1, 'a'}, {1, 'b'}});
  offer("a", "cpus:9");
  offer("b", "cpus:1");
  offer("c", "cpus:2");
  EXPECT_EQ(place(9), "ccba: each of 2 agents lacks cpus");
}

TEST_F(OfferPoolTest, AfterAFailedLaunchOneInstanceGoesWhereTheServiceRuns) {
  Service& web = *state_.find("web");
  add_instance(web, 0, "c");
  web.suspects.failures.emplace_back();
  for (const char* const host : {"a", "b", "c"}) offer(host, "cpus:9");
  EXPECT_EQ(place(3), "cab");
}

TEST_F(OfferPoolTest, WaitsForOtherOffersBeforeItRepeatsAFailure) {
  state_.find("web")->suspects.agents[{1, 'a'}] = {
      .version = 1, .blame = Suspect::Blame::Version, .failures = 1, .avoided = true};
  offer("a", "cpus:9");
  EXPECT_EQ(place(2, OfferPool::kGathering - Duration{1}), "");
  EXPECT_EQ(place(2), "aa");
}

TEST_F(OfferPoolTest, UsesAgentsWithMaintenanceLast) {
  offer("a", "cpus:9", "", {.start = Time{} + hours(1)});
  offer("b", "cpus:2");
  EXPECT_EQ(place(3), "bba");
}

TEST_F(OfferPoolTest, AVolumeGoesToTheAgentWithLessDataWhateverTheSizeOfItsDisk) {
  tell_totals({{'a', "cpus:4;disk:90000"}, {'b', "cpus:4;disk:2000"}});
  offer("a", "cpus:4;disk:89000");
  offer("b", "cpus:4;disk:2000");
  EXPECT_EQ(place(1), "a");  // An instance without data takes the first agent.
  task_.data = {"rows", 1000};
  EXPECT_EQ(place(1), "b");
}

TEST_F(OfferPoolTest, AVolumeGoesToTheAgentWithLessLoadInAllItsOffers) {
  offer("a", "cpus:3;disk:2000");
  offer("b", "cpus:2;disk:2000");
  offer("b", "cpus:2");
  task_.data = {"rows", 1000};
  EXPECT_EQ(place(1), "b");
}

// Each call stands for another namespace, as the service remembers none of the volumes.
RC_GTEST_FIXTURE_PROP(OfferPoolTest, EqualDatabasesAreSpreadEvenlyOverEqualAgents, ()) {
  const std::string hosts = std::string("abcdef").substr(0, *rc::gen::inRange(1U, 7U));
  for (const char host : hosts) offer(std::string(1, host).c_str(), "cpus:40;disk:400000");
  task_.data = {"rows", *rc::gen::inRange(1U, 10'000U)};
  std::string chosen;
  for (int left = *rc::gen::inRange(1, 40); left > 0; --left) chosen += place(1);
  const auto volumes_on = [&](char host) { return std::ranges::count(chosen, host); };
  const auto [emptiest, fullest] = std::ranges::minmax(hosts, {}, volumes_on);
  RC_ASSERT(volumes_on(fullest) - volumes_on(emptiest) <= 1);
}

TEST(AgentFilter, ComparesTextsNumbersAndPropertiesThatAreNoAttributes) {
  const auto matchers = std::make_shared<PrefixMatchers>();
  AgentFilter filter(matchers);
  const AgentInfo agent{.hostname = Text("node-1"),
                        .attributes = *parse_attributes("disk:ssd;level:2"),
                        .domain = Text("eu/west/r1")};
  for (const char* const text :
       {"disk", "!gpu", "disk == ssd", "disk == 'ssd'", " level==2 ", "level != 1", "gpu != x",
        "hostname =~ node", "zone !~ e", "region == eu"}) {
    Constraint constraint = *parse_constraint(text, *matchers);
    EXPECT_TRUE(filter.holds(constraint, agent)) << text;
    constraint.negated = !constraint.negated;
    EXPECT_FALSE(filter.holds(constraint, agent)) << text;
  }
  for (const char* const text : {"", "!", "a = b", "a ==", "== b", "!a == b", "a > b", "a b"}) {
    EXPECT_FALSE(parse_constraint(text, *matchers)) << text;
  }
}

TEST(OfferShare, GivesAPortBelow1024OnlyToAServiceThatNamesIt) {
  const Resources offered = *parse_resources("ports:[443,1023-1024]");
  EXPECT_EQ(share_of(offered, {}, {{}, {.host = 443}}, 0)->resources,
            *parse_resources("ports:[443,1024]"));
  EXPECT_EQ(share_of(offered, {}, {{}, {}}, 0).error().message, "ports");
}

TEST(OfferShare, TakesReservedResourcesFirstAndKeepsTheirReservation) {
  const Resources offered =
      *parse_resources("cpus:4;cpus(web):0.5;ports(web):[80];ports:[9000-9001]");
  const Quantities one = parse_resources("cpus:1")->scalars();
  const auto share = share_of(offered, one, {{}, {.host = 80}}, 1);
  EXPECT_EQ(share->resources,
            *parse_resources("cpus:0.5;cpus(web):0.5;ports(web):[80];ports:[9001]"));
  EXPECT_EQ(share_of(offered, one, {{.host = 81}}, 0).error().message, "port 81");
  EXPECT_EQ(share_of(offered, one, {{}, {}, {}, {}}, 0).error().message, "ports");
}

}  // namespace
}  // namespace meseta::services
