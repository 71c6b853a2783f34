#include "tests/backends/linux/accounts/machine_simulation.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <functional>
#include <utility>

namespace meseta::accounts {
namespace {

using Computer = MachineSimulation::Computer;

// MachineRules lets time pass in a simulation, and checks the rules that hold under all faults:
//
//   1. No identity runs twice: of two machines with tasks and one identity, at most one keeps its
//      tasks once both have reached a leader for a few seconds.
//   2. Requests stop failing in time: an agent that has run for ten seconds leads no request to an
//      instance that it has not reached for that long.
//   3. No router that follows the leader has a removed machine as a peer.
//   4. A machine that is still a member is never told that it was removed.
class MachineRules {
 public:
  explicit MachineRules(MachineSimulation& cluster) : cluster_(cluster) {}

  void pass(Duration span, bool has_leader = true) {
    for (const Time end = cluster_.now() + span; cluster_.now() < end;) {
      cluster_.step();
      earlier_ = std::exchange(since_, {});
      std::size_t index = 0;
      for (const Computer& one : cluster_.computers()) check(index++, one, has_leader);
    }
  }

  // A router that misses both a removal and an election keeps the peer for a while.
  void end_rule_about_peers() { checks_peers_ = false; }

 private:
  // Returns true if the state that `key` names has lasted for `limit`.
  bool lasts(const std::string& key, bool holds, Duration limit) {
    if (!holds) return false;
    since_[key] = earlier_.contains(key) ? earlier_.at(key) : cluster_.now();
    return cluster_.now() - since_[key] >= limit;
  }

  void check(std::size_t index, const Computer& one, bool has_leader) {
    const std::string name = std::to_string(index);
    const auto is_live = [&](const Computer& other) {
      return has_leader && other.agent == one.agent && other.has_tasks && other.runs_agent &&
             other.reaches_leader;
    };
    const bool runs_twice =
        is_live(one) && std::ranges::count_if(cluster_.computers(), is_live) > 1;
    RC_ASSERT(!lasts("twice " + name, runs_twice, MachineSimulation::kGiveUp + seconds(5)));
    const auto is_holder = [&](const Computer& other) {
      return is_live(other) && other.session != 0;
    };
    const bool has_holder = std::ranges::any_of(cluster_.computers(), is_holder);
    RC_ASSERT(!lasts("beside " + name, runs_twice && has_holder, seconds(3)));
    RC_ASSERT(!one.knows_removal || !cluster_.is_member(one.agent));
    RC_ASSERT(
        !lasts("removed " + name, is_live(one) && !cluster_.is_member(one.agent), seconds(1)));
    for (const auto& [endpoint, peer] : one.table.peers()) {
      const std::uint64_t agent = peer.known.agents.front();
      const std::string pair = name + " " + std::to_string(agent);
      const bool is_used = one.runs_agent && !one.liveness.silent().contains(agent);
      RC_ASSERT(!lasts("fails " + pair, is_used && !cluster_.arrives(one, agent), seconds(10)));
      const bool is_stranger = is_holder(one) && !cluster_.is_member(agent) && checks_peers_;
      RC_ASSERT(!lasts("stranger " + pair, is_stranger, seconds(2)));
    }
  }

  MachineSimulation& cluster_;
  bool checks_peers_ = true;
  // When each state began that holds in this step, and each that held in the step before.
  std::map<std::string, Time> since_;
  std::map<std::string, Time> earlier_;
};

template <class T>
T any_of_range(T begin, T end) {
  return *rc::gen::resize(100, rc::gen::inRange(begin, end));
}

Duration any_span() { return seconds(*rc::gen::element(0, 1, 3, 8, 12, 30, 90)); }

RC_GTEST_PROP(MachineSimulation, TheRulesHoldUnderFaultsAndEachIdentityRunsOnceAfterThem, ()) {
  constexpr std::uint64_t kMachines = 3;
  MachineSimulation cluster(kMachines);
  MachineRules rules(cluster);
  rules.pass(seconds(5));
  bool has_leader = true;
  bool has_removed = false;
  const auto any = [&]() -> Computer& {
    return cluster.computers()[any_of_range<std::size_t>(0, cluster.computers().size())];
  };
  const auto elect = [&] {
    cluster.elect();
    has_leader = true;
    if (has_removed) rules.end_rule_about_peers();
  };
  const std::vector<std::function<void()>> faults{
      [&] { cluster.stop_agent(any()); },
      [&] { cluster.start_agent(any()); },
      [&] { MachineSimulation::power_off(any()); },
      [&] { cluster.change_address(any()); },
      [&] { cluster.clone(any(), *rc::gen::arbitrary<bool>()); },
      [&] { any().reaches_leader ^= true; },
      [&] { cluster.block_path(any(), any()); },
      [&] { cluster.remove(any().agent), has_removed = true; },
      [&] { cluster.lose_leader(), has_leader = false; },
      elect};
  for (int count = any_of_range(1, 14); count > 0; --count) {
    faults[any_of_range<std::size_t>(0, faults.size())]();
    rules.pass(any_span(), has_leader);
  }
  cluster.open_paths();
  if (!has_leader) elect();
  for (Computer& one : cluster.computers()) {
    one.reaches_leader = true;
    if (!one.runs_agent) cluster.start_agent(one);
  }
  rules.pass(MachineSimulation::kGiveUp + seconds(20));
  for (std::uint64_t agent = 1; agent <= kMachines; ++agent) {
    const auto runs = [&](const Computer& one) { return one.agent == agent && one.has_tasks; };
    RC_ASSERT(std::ranges::count_if(cluster.computers(), runs) ==
              (cluster.is_member(agent) ? 1 : 0));
    for (const Computer& one : cluster.computers()) {
      if (!one.has_tasks || !cluster.is_member(agent)) continue;
      RC_ASSERT(cluster.arrives(one, agent) && !one.liveness.silent().contains(agent));
    }
  }
}

RC_GTEST_PROP(MachineSimulation, NoCopyTakesOverFromAnOriginalThatIsOnlyBrieflyAway, ()) {
  MachineSimulation cluster(2);
  MachineRules rules(cluster);
  rules.pass(seconds(5));
  Computer& original = cluster.computers().front();
  for (int count = any_of_range(1, 8); count > 0; --count) {
    const int fault = any_of_range(0, 3);
    if (fault == 0) cluster.stop_agent(original);
    if (fault == 1) MachineSimulation::power_off(original);
    if (fault == 2) cluster.stop_agent(original), cluster.elect();
    const bool is_cloned = *rc::gen::arbitrary<bool>();
    if (is_cloned) cluster.clone(original, false);
    rules.pass(seconds(any_of_range(0, is_cloned ? 8 : 60)));
    cluster.start_agent(original);
    rules.pass(seconds(5));
    for (const Computer& one : cluster.computers()) {
      if (one.agent == original.agent) RC_ASSERT(one.has_tasks == (&one == &original));
    }
  }
}

TEST(MachineSimulationTest, AMachineThatMeetsItsOwnStaleSessionIsBackWithinSeconds) {
  for (const bool moves : {false, true}) {
    MachineSimulation cluster(1);
    cluster.step();
    Computer& machine = cluster.computers().front();
    MachineSimulation::power_off(machine);
    if (moves) cluster.change_address(machine);
    cluster.start_agent(machine);
    const Time begun = cluster.now();
    while (!machine.has_tasks && cluster.now() < begun + minutes(2)) {
      cluster.step();
      ASSERT_FALSE(machine.is_marked_as_copy);
    }
    EXPECT_LE(cluster.now() - begun, seconds(moves ? 12 : 1));
  }
}

TEST(MachineSimulationTest, AMachineThatARestoreHasForgottenKeepsItsTasks) {
  MachineSimulation cluster(2);
  cluster.step();
  cluster.forget(1);
  cluster.remove(2);
  for (int steps = 0; steps < 10; ++steps) cluster.step();
  EXPECT_TRUE(cluster.computers()[0].has_tasks);
  EXPECT_FALSE(cluster.computers()[1].has_tasks);
}

TEST(MachineSimulationTest, ANewLeaderTakesAMachineThatItHasNeverMetOutOfTheTunnels) {
  MachineSimulation cluster(2);
  cluster.step();
  Computer& remaining = cluster.computers()[0];
  cluster.computers()[1].reaches_leader = false;
  cluster.elect();
  cluster.step();
  ASSERT_EQ(remaining.table.peers().size(), 1U);
  cluster.remove(2);
  cluster.step();
  EXPECT_TRUE(remaining.table.peers().empty());
}

}  // namespace
}  // namespace meseta::accounts
