#include "planning/moves/moves.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <random>
#include <set>

#include "engine/resources/text_form.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/components/unwrap.hpp"
#include "planning/moves/certainty.hpp"
#include "planning/moves/copy_counter.hpp"
#include "planning/moves/kube_scheduler.hpp"

namespace meseta::planning {
namespace {

// A few agents with all sorts of rules. Its tasks can break them, and can overcommit agents.
class RuledCluster {
 public:
  explicit RuledCluster(std::uint64_t seed)
      : random_(seed), scenario_(draw_scenario()), state(scenario_) {
    for (std::uint32_t kind = 0; kind <= scenario_.rules.size(); ++kind) {
      const std::string needs =
          "cpus:" + std::to_string(below(4)) + (below(6) == 0 ? ";fpga:1" : "");
      state.shape_of({.needs = {.resources = unwrap(parse_resources(needs))},
                      .tenant = state.tenant_of(nullptr, "*"),
                      .kind = kind,
                      .priority = static_cast<Priority>(below(3)),
                      .preempts = scenario_.policy.preemption.enabled});
    }
    const std::uint32_t drained = 1 + below(4);
    for (std::uint32_t i = drained + below(9); i-- > 0;) {
      state.tasks.push_back({.shape = below(state.shapes.size()),
                             .agent = i < drained ? 0 : 1 + below(state.agents.size() - 1)});
      state.allocate(state.tasks.back());
    }
  }

 private:
  std::uint32_t below(std::size_t end) { return static_cast<std::uint32_t>(random_() % end); }
  std::string value() { return std::to_string(below(3)); }
  std::string per() { return below(2) == 0 ? "hall" : "hostname"; }
  placement::Selector some(const char* label) {
    return {{label, placement::Condition::Kind::Equals, below(4) == 0, value()}};
  }

  Scenario draw_scenario() {
    Scenario made;
    made.policy.preemption.enabled = below(2) == 0;
    if (below(2) == 0) made.imported_from = "kubernetes";
    for (std::uint32_t i = 2 + below(4); i > 0; --i) {
      made.cluster.push_back(
          {.name = "c" + std::to_string(i),
           .count = 1,
           .resources = "cpus:" + std::to_string(3 + below(7)) + ";fpga:" + value(),
           .terms = {.tasks_max = 2 + below(6), .cordoned = below(10) == 0}});
      if (below(10) > 0) made.cluster.back().terms.labels = {{"hall", value()}};
    }
    for (int i = 0; i < 4; ++i) {
      placement::Rules rules{
          .labels = {{"app", value()}}, .every_agent = below(15) == 0, .replaced = below(20) > 0};
      if (below(6) == 0) rules.constraints = some("hall");
      if (below(6) == 0) rules.host_ports = {{.number = 80}};
      if (below(6) == 0) rules.affinity = {{some("app"), per()}};
      if (below(5) == 0) rules.anti_affinity = {{some("app"), per()}};
      while (below(4) == 0) rules.spread.push_back({some("app"), per(), below(3), below(3)});
      made.rules.push_back(rules);
    }
    while (below(3) == 0) made.budgets.push_back({"b", some("app"), below(3)});
    return made;
  }

  std::mt19937_64 random_;
  Scenario scenario_;

 public:
  ClusterState state;
};

// The cluster with its first agent cordoned. It sums all tasks for each test.
struct PlainDrain {
  explicit PlainDrain(const ClusterState& of)
      : state(of), rule_index(rule_index_of(layout_of(of.scenario))) {
    rule_index.set_standing(0, placement::Standing::Cordoned);
    agents.resize(state.tasks.size(), kNowhere);
    for (std::uint32_t task = 0; task < agents.size(); ++task) move(task, state.tasks[task].agent);
  }

  [[nodiscard]] const ClusterState::Shape& shape(std::uint32_t task) const {
    return state.shapes[state.tasks[task].shape];
  }
  [[nodiscard]] const placement::Rules& rules(std::uint32_t task) const {
    return state.rules(shape(task).kind);
  }

  void move(std::uint32_t task, std::uint32_t to) {
    if (agents[task] != kNowhere) rule_index.remove(shape(task).kind, agents[task]);
    if (to != kNowhere) rule_index.add(shape(task).kind, to);
    agents[task] = to;
  }

  [[nodiscard]] bool admits(std::uint32_t task, std::uint32_t agent) const {
    Quantities free = state.agents[agent].total.scalars();
    for (std::uint32_t other = 0; other < agents.size(); ++other) {
      if (agents[other] == agent) free -= shape(other).needs.resources.scalars();
    }
    return free.contains(shape(task).needs.resources.scalars()) &&
           !rule_index.violation(shape(task).kind, agent);
  }

  [[nodiscard]] bool can_evict(std::uint32_t task) const {
    int budgets = 0;
    for (const placement::Budget& budget : state.scenario.budgets) {
      const std::vector<std::uint32_t> kinds = rule_index.kinds_of(budget.tasks);
      if (!std::ranges::binary_search(kinds, shape(task).kind)) continue;
      std::uint32_t away = 0;
      for (std::uint32_t other = 0; other < agents.size(); ++other) {
        if (agents[other] == kNowhere && std::ranges::binary_search(kinds, shape(other).kind))
          ++away;
      }
      if (++budgets > 1 || away >= budget.unavailable_max) return false;
    }
    return rules(task).replaced;
  }

  // All evictions and placements that are possible now, as a task and its next agent.
  [[nodiscard]] std::vector<std::pair<std::uint32_t, std::uint32_t>> steps() const {
    std::vector<std::pair<std::uint32_t, std::uint32_t>> all;
    for (std::uint32_t task = 0; task < agents.size(); ++task) {
      if (rules(task).every_agent || !rules(task).replaced) continue;
      if (agents[task] == 0 && can_evict(task)) all.emplace_back(task, kNowhere);
      for (std::uint32_t to = 0; agents[task] == kNowhere && to < state.agents.size(); ++to) {
        if (admits(task, to)) all.emplace_back(task, to);
      }
    }
    return all;
  }

  [[nodiscard]] std::uint64_t unplaced() const {
    std::uint64_t count = 0;
    for (std::uint32_t task = 0; task < agents.size(); ++task) {
      if (agents[task] == kNowhere || (agents[task] == 0 && !rules(task).every_agent)) ++count;
    }
    return count;
  }

  bool can_strand(std::set<std::vector<std::uint32_t>>& seen) {
    if (!seen.insert(agents).second) return false;
    const auto next = steps();
    for (const auto& [task, to] : next) {
      const std::uint32_t from = agents[task];
      move(task, to);
      if (can_strand(seen)) return true;
      move(task, from);
    }
    return next.empty() && unplaced() > 0;
  }

  const ClusterState& state;
  placement::RuleIndex rule_index;
  std::vector<std::uint32_t> agents;  // By task.
};

constexpr std::array<std::uint32_t, 1> kDrainedAgent{0};

void for_ruled_clusters(void (*check)(const ClusterState&)) {
  const auto seed = *rc::gen::noShrink(rc::gen::resize(100, rc::gen::arbitrary<std::uint64_t>()));
  for (std::uint64_t i = 0; i < 20; ++i) check(RuledCluster(seed + i).state);
}

void replay_drain(const ClusterState& state) {
  Arrangement cluster(state);
  KubeScheduler kube(cluster);
  KubeScheduler* const scheduler = state.tasks.size() % 2 == 0 ? &kube : nullptr;
  lose(cluster, std::array{1U}, {.preempt = true, .gone = true, .scheduler = scheduler});
  cluster.add(1);
  cluster.roll_back(0);
  const Moves moves =
      drain(cluster, kDrainedAgent, {.preempt = true, .explain = true, .scheduler = scheduler});
  PlainDrain plain(state);
  for (std::uint32_t turn = 0; turn < moves.all.size(); ++turn) {
    for (const Move& later : moves.all) {
      if (later.evicted_before != turn || later.preempted) continue;
      RC_ASSERT(plain.can_evict(later.task));
      plain.move(later.task, kNowhere);
    }
    const Move& move = moves.all[turn];
    if (move.to == kNowhere) continue;
    for (const std::uint32_t victim : move.victims) {
      RC_ASSERT(plain.agents[victim] == move.to);
      RC_ASSERT(plain.shape(victim).priority < plain.shape(move.task).priority);
      RC_ASSERT(!plain.admits(move.task, move.to));
      plain.move(victim, kNowhere);
    }
    RC_ASSERT(plain.agents[move.task] == kNowhere);
    RC_ASSERT(plain.admits(move.task, move.to));
    plain.move(move.task, move.to);
  }
  RC_ASSERT(moves.unplaced == plain.unplaced());
  RC_ASSERT(plain.steps().empty());
}

RC_GTEST_PROP(DrainWithRules, EachStepIsAllowedAtItsTurnAndNoneIsLeft, ()) {
  for_ruled_clusters(replay_drain);
}

RC_GTEST_PROP(DrainWithRules, NoSchedulerStrandsATaskOfACertainDrain, ()) {
  for_ruled_clusters([](const ClusterState& state) {
    Arrangement cluster(state);
    if (!surely_drained(cluster, kDrainedAgent) || drain(cluster, kDrainedAgent).unplaced > 0)
      return;
    std::set<std::vector<std::uint32_t>> seen;
    RC_ASSERT(!PlainDrain(state).can_strand(seen));
  });
}

TEST(KubeScheduler, LooksAtASmallerShareOfALargerCluster) {
  EXPECT_EQ(KubeScheduler::candidates_among(200), 100U);
  EXPECT_EQ(KubeScheduler::candidates_among(1'000), 420U);
  EXPECT_EQ(KubeScheduler::candidates_among(5'000), 500U);
  EXPECT_EQ(KubeScheduler::candidates_among(20'000), 1'000U);
}

RC_GTEST_PROP(CopiesWithRules, AreCountedAfterALossAsTheyArePlaced, ()) {
  for_ruled_clusters([](const ClusterState& state) {
    Arrangement cluster(state);
    CopyCounter counter(cluster, 1, true);
    lose(cluster, kDrainedAgent, {.preempt = true});
    const std::uint64_t counted = counter.count_fitting().tasks;
    RC_ASSERT(counted == place_copies(cluster, 1, true).count);
    std::uint64_t stopped = 0;
    for (const UnfitCount& one : count_unfit(cluster, 1)) stopped += one.agents;
    RC_ASSERT(stopped == state.agents.size() - 1);
  });
}

}  // namespace
}  // namespace meseta::planning
