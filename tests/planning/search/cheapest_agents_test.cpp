// The searches beside brute force, on clusters that are small enough for it.
#include <gtest/gtest.h>

#include <random>

#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"
#include "planning/questions/compaction.hpp"
#include "planning/search/purchase.hpp"
#include "planning/search/shrinking.hpp"

namespace meseta::planning {
namespace {

using Cpus = std::vector<int>;

struct CpuClass {
  std::uint32_t count = 1;
  int cpus = 0;
  std::optional<std::int64_t> price = {};
  std::string domain = {};
};

// Its agents and tasks have only CPUs.
class CpuCluster {
 public:
  explicit CpuCluster(const std::vector<CpuClass>& classes)
      : scenario_(scenario_of(classes)), state(scenario_) {}

  void start(std::uint32_t agent, int cpus) {
    const Resources needs = unwrap(parse_resources("cpus:" + std::to_string(cpus)));
    state.tasks.push_back({.name = "t" + std::to_string(state.tasks.size()),
                           .shape = state.shape_of({.needs = {.resources = needs},
                                                    .tenant = state.tenant_of(nullptr, "*")}),
                           .agent = agent});
    state.allocate(state.tasks.back());
  }

  void start_some(std::mt19937& random) {
    for (int i = 0; i < 7; ++i) {
      const std::uint32_t agent = random() % state.agents.size();
      const int cpus = 1 + random() % 4;
      if (cpus <= free_cpus(agent)) start(agent, cpus);
    }
  }

  [[nodiscard]] int free_cpus(std::uint32_t agent) const {
    return state.agents[agent].free.cpus().milli / 1000;
  }
  [[nodiscard]] static int cpus_of(const ClusterState::Task& task) {
    return task.held.cpus().milli / 1000;
  }
  [[nodiscard]] Selection no_agents() const { return Selection(state.agents.size()); }

 private:
  static Scenario scenario_of(const std::vector<CpuClass>& classes) {
    Scenario made;
    for (const CpuClass& one : classes) {
      AgentClass& agents = made.cluster.emplace_back();
      agents.name = "c" + std::to_string(made.cluster.size());
      agents.count = one.count;
      agents.resources = "cpus:" + std::to_string(one.cpus);
      agents.price = one.price;
      agents.domain = one.domain;
    }
    return made;
  }

  Scenario scenario_;

 public:
  ClusterState state;
};

bool fit_somehow(Cpus tasks, Cpus free) {
  if (tasks.empty()) return true;
  const int task = tasks.back();
  tasks.pop_back();
  for (int& left : free) {
    left -= task;
    if (left >= 0 && fit_somehow(tasks, free)) return true;
    left += task;
  }
  return false;
}

std::size_t most_agents_that_can_go(const CpuCluster& cluster) {
  const std::size_t agents = cluster.state.agents.size();
  std::size_t most = 0;
  for (unsigned going = 0; going < 1U << agents; ++going) {
    Cpus tasks;
    Cpus free;
    for (const ClusterState::Task& task : cluster.state.tasks) {
      if ((going >> task.agent & 1U) != 0) tasks.push_back(CpuCluster::cpus_of(task));
    }
    for (std::uint32_t agent = 0; agent < agents; ++agent) {
      if ((going >> agent & 1U) == 0) free.push_back(cluster.free_cpus(agent));
    }
    if (fit_somehow(tasks, free)) most = std::max(most, agents - free.size());
  }
  return most;
}

std::int64_t lowest_price(const CpuCluster& cluster, const CpuClass& a, const CpuClass& b) {
  Cpus tasks;
  for (const auto& task : cluster.state.tasks) tasks.push_back(CpuCluster::cpus_of(task));
  std::int64_t lowest = INT64_MAX;
  for (std::size_t of_a = 0; of_a <= tasks.size(); ++of_a) {
    for (std::size_t of_b = 0; of_a + of_b <= tasks.size(); ++of_b) {
      const std::int64_t price = *a.price * of_a + *b.price * of_b;
      Cpus free(of_a, a.cpus);
      free.insert(free.end(), of_b, b.cpus);
      if (price < lowest && fit_somehow(tasks, free)) lowest = price;
    }
  }
  return lowest;
}

TEST(Shrinking, RemovesAsManyAgentsAsBruteForceAndProvesIt) {
  for (unsigned seed = 1; seed <= 40; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    CpuCluster cluster({{.count = 3, .cpus = 5}, {.count = 2, .cpus = 7}});
    cluster.start_some(random);

    const Shrinking plan = Shrinking::of(cluster.state, {.kept = cluster.no_agents()});

    EXPECT_EQ(plan.steps.size(), most_agents_that_can_go(cluster));
    EXPECT_TRUE(plan.gap == 0);
  }
}

TEST(Shrinking, LeavesAnAgentThatIsKept) {
  CpuCluster cluster({{.count = 2, .cpus = 4}});
  cluster.start(0, 3);

  const Shrinking plan = Shrinking::of(cluster.state, {.kept = {false, true}});

  ASSERT_EQ(plan.steps.size(), 1U);
  EXPECT_EQ(plan.steps[0].agent, 0U);
  EXPECT_EQ(plan.steps[0].moves.at(0).to, 1U);
  EXPECT_EQ(plan.kept_agents.at(0).reason, "kept");
}

TEST(Shrinking, KeepsRoomInAnotherDomain) {
  CpuCluster cluster(
      {{.count = 2, .cpus = 4, .domain = "a"}, {.count = 2, .cpus = 4, .domain = "b"}});
  cluster.start(0, 2);
  cluster.start(1, 2);
  const DomainRule domains = unwrap(DomainRule::read(cluster.state.scenario, std::nullopt, false));

  const Shrinking plan =
      Shrinking::of(cluster.state, {.kept = cluster.no_agents(), .domains = domains});

  ASSERT_EQ(plan.kept_agents.size(), 2U);
  EXPECT_LT(plan.kept_agents[0].agent, 2U);
  EXPECT_GE(plan.kept_agents[1].agent, 2U);
}

TEST(Purchase, IsAsCheapAsBruteForceAndProvesIt) {
  for (unsigned seed = 1; seed <= 40; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    const CpuClass small{.count = 2, .cpus = 5, .price = 4 + random() % 3};
    const CpuClass large{.count = 2, .cpus = 7, .price = 6 + random() % 4};
    CpuCluster cluster({small, large});
    cluster.start_some(random);

    const Purchase found = Purchase::of(
        cluster.state,
        {.choice = choice_of_classes(cluster.state.scenario), .kept = cluster.no_agents()});

    EXPECT_EQ(static_cast<std::int64_t>(found.price), lowest_price(cluster, small, large));
    EXPECT_TRUE(found.bound == found.price);
  }
}

TEST(MixQueue, HasEachMixThatMeetsTheRowsOnceAndTheCheapestFirst) {
  const Covering covering{
      .prices = {3, 5},
      .range = {{0, 0}, {4, 3}},
      .rows = {{.coefficients = {2, 4}, .needs = 7}, {.coefficients = {3, 1}, .needs = 4}}};
  std::set<Mix> wanted;
  for (std::uint32_t a = 0; a <= 4; ++a) {
    for (std::uint32_t b = 0; b <= 3; ++b) {
      if (2 * a + 4 * b >= 7 && 3 * a + b >= 4) wanted.insert({a, b});
    }
  }
  Effort effort{1'000'000};
  MixQueue queue(covering, effort);

  Int128 price = 0;
  while (const auto mix = queue.front(kBeyondAllPrices)) {
    ASSERT_EQ(wanted.erase(*mix), 1U);
    EXPECT_TRUE(covering.price_of(*mix) >= price);
    price = covering.price_of(*mix);
    queue.drop({*mix, *mix});
  }

  EXPECT_TRUE(wanted.empty());
}

TEST(RecordedCompaction, NeedsTheAgentsThatHoldAllTasksOrThoseThatAreNotTolerated) {
  CpuCluster cluster({{.count = 6, .cpus = 4}});
  for (std::uint32_t agent = 0; agent < 5; ++agent) cluster.start(agent, 2);

  EXPECT_EQ(compact_recorded(cluster.state, 1, {}).agents, 3U);
  EXPECT_EQ(compact_recorded(cluster.state, 1, {.pending_per_million = 200'000}).agents, 2U);
}

}  // namespace
}  // namespace meseta::planning
