#include "tests/engine/master/case_master.hpp"
#include "tests/modules/lua/lua_cluster.hpp"

namespace meseta::lua_victims_test {
namespace {

// Without a policy the task `old` ends.
struct LuaVictims : testing::Test {
  VictimNames victims_by(const std::string& script) {
    LuaPolicy policy(script);
    VictimNames victims = CaseMaster(c, {.allocator = policy.in({})}).demand();
    failures = policy.failures;
    return victims;
  }

  PreemptionCase c{.agents = {3, resources("cpus:2")},
                   .tasks = {case_task("x", 0, "cpus:1"), case_task("y", 0, "cpus:1"),
                             case_task("old", 1, "cpus:2", hours(2)),
                             case_task("high", 2, "cpus:2", seconds(1), 1)},
                   .shape = {.resources = resources("cpus:2"), .priority = 2}};
  std::string failures;
};

TEST_F(LuaVictims, ARankCountsBeforeTheNumberOfTasks) {
  EXPECT_EQ(victims_by("drf.lua"), VictimNames{"old"});
  EXPECT_EQ(victims_by("spare_long_runs.lua"), (VictimNames{"x", "y"}));
  EXPECT_EQ(failures, "");
}

TEST_F(LuaVictims, ARankNeverOutweighsAPriority) {
  const std::string script = "function rank_victim(victim) return -victim.priority end";
  c.agents = {resources("cpus:4")};
  c.tasks = {case_task("low", 0, "cpus:2"), case_task("high", 0, "cpus:2", seconds(1), 1)};
  EXPECT_EQ(victims_by(script), VictimNames{"low"});
  c.shape = {.resources = resources("cpus:3"), .priority = 1};
  EXPECT_EQ(victims_by(script), VictimNames{});
}

TEST_F(LuaVictims, AScriptSeesTheTaskAndItsAgent) {
  c.host = 2;
  victims_by(R"(function rank_victim(v, agent) error(table.concat({v.id, v.role, v.framework,
    v.priority, v.run_time // 1, v.held.cpus, v.held.gpus, agent.hostname, agent.total.cpus}, " ")) end)");
  EXPECT_EQ(failures, "1: high a framework 1 1 2 0 host2 2");
}

TEST_F(LuaVictims, AfterAFailureNoEarlierRankCounts) {
  EXPECT_EQ(victims_by("function rank_victim(v) return v.id ~= 'old' and -1 end"),
            VictimNames{"old"});
  EXPECT_EQ(failures, "1: rank_victim returned a boolean value; expected a number or a ratio");
}

}  // namespace
}  // namespace meseta::lua_victims_test
