#include "planning/questions/packing.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"

namespace meseta::planning {
namespace {

class SmallCluster {
 public:
  explicit SmallCluster(std::uint32_t agents, const std::string& resources = "cpus:8;mem:8192")
      : scenario_(scenario_of(agents, resources)), state(scenario_) {}

  std::uint32_t shape(const std::string& needs) {
    return state.shape_of({.needs = {.resources = unwrap(parse_resources(needs))},
                           .tenant = state.tenant_of(nullptr, "*")});
  }

  // False if the agent has too little.
  bool start(std::uint32_t agent, const std::string& needs) {
    const Resources held = unwrap(parse_resources(needs));
    if (!state.agents[agent].free.contains(held)) return false;
    state.agents[agent].free -= held;
    state.tasks.push_back({.shape = shape(needs), .agent = agent, .held = held});
    return true;
  }

 private:
  static Scenario scenario_of(std::uint32_t agents, const std::string& resources) {
    Scenario scenario;
    scenario.cluster.push_back({.name = "rack", .count = agents, .resources = resources});
    return scenario;
  }

  Scenario scenario_;

 public:
  ClusterState state;
};

constexpr std::array<std::uint32_t, 1> kFirstAgent{0};

TEST(AgentRemoval, ATaskGoesToTheFullestAgentWithRoom) {
  SmallCluster cluster(4);
  cluster.start(0, "cpus:2;mem:1024");
  cluster.start(2, "cpus:5;mem:1024");
  cluster.start(3, "cpus:7;mem:1024");

  const Packing::Moves moves = Packing(cluster.state).remove(kFirstAgent);

  ASSERT_EQ(moves.all.size(), 1U);
  EXPECT_EQ(moves.all[0].agent, 2U);
  EXPECT_EQ(moves.unplaced, 0U);
}

TEST(AgentRemoval, ATaskWithoutAPlaceNamesWhatIsShort) {
  SmallCluster cluster(2);
  cluster.start(0, "cpus:1;mem:4096");
  cluster.start(1, "cpus:1;mem:6000");

  const Packing::Moves moves = Packing(cluster.state).remove(kFirstAgent);

  ASSERT_EQ(moves.unplaced, 1U);
  EXPECT_EQ(moves.all[0].agent, kNowhere);
  EXPECT_EQ(moves.all[0].why, "no-mem");
}

TEST(AgentRemoval, AnAgentThatIsNotOfferedGetsNoTask) {
  SmallCluster cluster(2);
  cluster.start(0, "cpus:1;mem:1");
  cluster.state.agents[1].offered = false;

  EXPECT_EQ(Packing(cluster.state).remove(kFirstAgent).unplaced, 1U);
}

// The same packing is used for two removals, so the first must leave no trace.
RC_GTEST_PROP(AgentRemoval, MovesEachTaskOnceAndOverfillsNoAgent, ()) {
  const auto agents = *rc::gen::inRange<std::uint32_t>(2, 7);
  SmallCluster cluster(agents);
  for (int left = *rc::gen::inRange(1, 20); left > 0; --left) {
    const auto agent = *rc::gen::inRange<std::uint32_t>(0, agents);
    const std::string cpus = "cpus:" + std::to_string(*rc::gen::inRange(1, 5));
    cluster.start(agent, cpus + ";mem:" + std::to_string(*rc::gen::inRange(1, 5) * 1024));
  }
  const ClusterState& state = cluster.state;
  Packing packing(state);

  for (const std::uint32_t removed : {0U, agents - 1}) {
    std::vector<Resources> free;
    for (const ClusterState::Host& agent : state.agents) free.push_back(agent.free);
    std::vector<int> times_moved(state.tasks.size());
    for (const Packing::Move& move : packing.remove(std::array{removed}).all) {
      ++times_moved[move.task];
      if (move.agent == kNowhere) continue;
      RC_ASSERT(move.agent != removed);
      RC_ASSERT(free[move.agent].contains(state.tasks[move.task].held));
      free[move.agent] -= state.tasks[move.task].held;
    }
    for (std::size_t task = 0; task < state.tasks.size(); ++task) {
      RC_ASSERT(times_moved[task] == (state.tasks[task].agent == removed ? 1 : 0));
    }
    for (std::uint32_t agent = 0; agent < agents; ++agent) {
      RC_ASSERT(agent == removed || packing.free(agent) == free[agent]);
    }
  }
}

TEST(RoomForTasks, IsCountedAgentByAgentAndFallsWithARemoval) {
  SmallCluster cluster(3);
  cluster.start(0, "cpus:4;mem:1024");
  const std::uint32_t shape = cluster.shape("cpus:3;mem:1024");
  Packing packing(cluster.state);
  const RoomCounter counter(cluster.state, packing, shape);

  EXPECT_EQ(counter.room().tasks, 1U + 2U + 2U);
  EXPECT_EQ(counter.room().limit, "cpus");

  packing.remove(kFirstAgent);
  EXPECT_EQ(counter.room().tasks, 1U + 2U);
}

TEST(RoomForTasks, IsNoneForATaskLargerThanEachAgent) {
  SmallCluster cluster(3);
  const std::uint32_t shape = cluster.shape("cpus:9;mem:1024");
  const Packing packing(cluster.state);

  const FitCount room = RoomCounter(cluster.state, packing, shape).room();

  EXPECT_EQ(room.tasks, 0U);
  EXPECT_EQ(room.limit, "too-large");
}

}  // namespace
}  // namespace meseta::planning
