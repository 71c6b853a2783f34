#include "backends/sim/faults/fault_plan.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "backends/sim/faults/process_faults.hpp"

namespace meseta::fault_plan_test {
namespace {

using Did = std::vector<std::string>;

// Records the nodes that are removed (-), killed (x), booted (+), paused (|) and resumed (>), and
// those with an erased disk (?).
struct Recorded final : ProcessControl {
  void vanish(Boot::Role role, std::uint32_t index) override {
    did.push_back("-" + name(role, index));
  }
  void end(Boot::Role role, std::uint32_t index) override {
    did.push_back("x" + name(role, index));
  }
  void boot(Boot::Role role, std::uint32_t index) override {
    did.push_back("+" + name(role, index));
  }
  void pause(Boot::Role role, std::span<const std::uint32_t> indices) override {
    for (const std::uint32_t index : indices) did.push_back("|" + name(role, index));
  }
  void resume(Boot::Role role, std::span<const std::uint32_t> indices) override {
    for (const std::uint32_t index : indices) did.push_back(">" + name(role, index));
  }
  void reformat(Boot::Role role, std::uint32_t index) override {
    did.push_back("?" + name(role, index));
  }
  [[nodiscard]] Seat seat(Boot::Role, std::uint32_t index) const override {
    return {Place{index}, {}};
  }
  [[nodiscard]] Skew skew(Boot::Role, std::uint32_t) const override { return {}; }
  [[nodiscard]] std::optional<std::uint32_t> leading_master() const override { return leads; }
  [[nodiscard]] const Master* leader() const override { return nullptr; }

  static std::string name(Boot::Role role, std::uint32_t index) {
    constexpr const char* kNames[] = {"master", "agent", "framework"};
    return kNames[static_cast<std::size_t>(role)] + std::to_string(index);
  }

  std::optional<std::uint32_t> leads;
  Did did;
};

// Records the nodes that are disconnected (/) and connected again (=).
struct CutLinks final : FaultGroup {
  explicit CutLinks(Did& all) : did(all) {}
  void begin(const Fault& fault, Time) override { write("/", fault); }
  void heal(const Fault& fault, Time) override { write("=", fault); }
  void write(const char* what, const Fault& fault) {
    for (const std::uint32_t index : fault.victims) {
      did.push_back(what + Recorded::name(fault.role, index));
    }
  }
  Did& did;
};

constexpr auto kCrash = Trouble::Crash;

// Three agents, two classes; web and three of etl; three masters.
class FaultPlanTest : public testing::Test {
 protected:
  FaultPlanTest() {
    scenario_.cluster = {{.name = "a", .count = 2, .domain = "z/r1"},
                         {.name = "b", .count = 1, .domain = "z/r2"}};
    scenario_.frameworks = {{.name = "web"}, {.name = "etl", .count = 3}};
    scenario_.policy.masters = 3;
    topology_.emplace(scenario_.cluster);
  }

  FaultPlan& plan(std::vector<FaultSpec> faults) {
    scenario_.faults = std::move(faults);
    return plan_.emplace(agenda_, control_, troubles_, FaultPlan::Groups{&processes_, &links_},
                         *topology_, scenario_, Time{});
  }
  Did run() {
    while (agenda_.next() < kTimeMax) agenda_.step();
    return control_.did;
  }

  Scenario scenario_;
  std::optional<Topology> topology_;
  Agenda agenda_;
  Recorded control_;
  ProcessFaults processes_{control_};
  CutLinks links_{control_.did};
  Troubles troubles_;
  std::optional<FaultPlan> plan_;
};

TEST_F(FaultPlanTest, ALostDomainComesBackWhenItIsHealed) {
  const FaultPlan& made = plan({{.at = seconds(5), .heal = seconds(7), .domain = "z/r1"}});
  EXPECT_EQ(agenda_.next(), Time{} + seconds(5));
  agenda_.step();
  EXPECT_EQ(made.active(), 1);
  EXPECT_EQ(agenda_.next(), Time{} + seconds(12));
  agenda_.step();

  EXPECT_EQ(control_.did, (Did{"-agent0", "-agent1", "+agent0", "+agent1"}));
  EXPECT_EQ(made.active(), 0);
  EXPECT_EQ(made.begun(), 1);
}

TEST_F(FaultPlanTest, HealingEarlyBeginsTheCalmEarly) {
  FaultPlan& faults = plan({{.at = seconds(5), .heal = seconds(600), .domain = "z/r1"}});
  agenda_.step();
  EXPECT_EQ(faults.calm_since(), Time{} + seconds(605));

  faults.heal_all(Time{} + seconds(8));
  EXPECT_EQ(faults.calm_since(), Time{} + seconds(8));
}

TEST_F(FaultPlanTest, ALossThatIsNeverHealedLasts) {
  const FaultPlan& made = plan({{.at = seconds(5), .agents = "b"}});

  EXPECT_EQ(run(), (Did{"-agent2"}));
  EXPECT_EQ(made.active(), 1);
}

TEST_F(FaultPlanTest, WhatTwoFaultsTookComesBackWithTheLast) {
  plan({{.at = seconds(1), .heal = seconds(10), .domain = "z"},
        {.at = seconds(2), .heal = seconds(20), .agents = "b"}});

  EXPECT_EQ(run(), (Did{"-agent0", "-agent1", "-agent2", "+agent0", "+agent1", "+agent2"}));
}

TEST_F(FaultPlanTest, ACrashEndsProcessesAndLeavesComputersAlone) {
  plan({{.kind = kCrash, .at = seconds(1), .heal = seconds(1), .agents = "a"}});

  EXPECT_EQ(run(), (Did{"xagent0", "xagent1", "+agent0", "+agent1"}));
}

TEST_F(FaultPlanTest, FrameworksAreHitByTheirOwnNameOrTheOneTheyShare) {
  plan({{.kind = kCrash, .at = seconds(1), .framework = "etl"},
        {.kind = kCrash, .at = seconds(2), .framework = "web"},
        {.at = seconds(3), .framework = "etl-0002"}});

  EXPECT_EQ(run(),
            (Did{"xframework1", "xframework2", "xframework3", "xframework0", "-framework3"}));
}

TEST_F(FaultPlanTest, MastersAreHitByNumberOrAll) {
  plan({{.kind = kCrash, .at = seconds(1), .heal = seconds(1), .master = "1"},
        {.kind = kCrash, .at = seconds(3), .master = "all"}});

  EXPECT_EQ(run(), (Did{"xmaster1", "+master1", "xmaster0", "xmaster1", "xmaster2"}));
}

TEST_F(FaultPlanTest, TheLeaderIsTheOneOfThatInstantAndComesBackWhoeverLeadsThen) {
  plan({{.kind = kCrash, .at = seconds(1), .heal = seconds(9), .master = "leader"}});
  control_.leads = 2;
  agenda_.step();
  control_.leads = 0;

  EXPECT_EQ(run(), (Did{"xmaster2", "+master2"}));
}

TEST_F(FaultPlanTest, WhereNobodyLeadsNoLeaderIsHit) {
  plan({{.kind = kCrash, .at = seconds(1), .heal = seconds(9), .master = "leader"}});

  EXPECT_EQ(run(), Did{});
}

TEST_F(FaultPlanTest, AComputerCanVanishWhoseProcessHasCrashedAndBothMustBeOver) {
  plan({{.kind = kCrash, .at = seconds(1), .heal = seconds(9), .agents = "b"},
        {.at = seconds(2), .heal = seconds(3), .agents = "b"}});

  EXPECT_EQ(run(), (Did{"xagent2", "-agent2", "+agent2"}));
}

TEST_F(FaultPlanTest, WhatHasVanishedCannotCrash) {
  plan({{.at = seconds(1), .heal = seconds(3), .agents = "b"},
        {.kind = kCrash, .at = seconds(2), .heal = seconds(9), .agents = "b"}});

  EXPECT_EQ(run(), (Did{"-agent2", "+agent2"}));
}

TEST_F(FaultPlanTest, WhatRestartsIsBackAtOnceUnlessItIsGoneAnyhow) {
  plan({{.kind = Trouble::Restart, .at = seconds(1), .agents = "b"},
        {.kind = Trouble::Reboot, .at = seconds(2), .agents = "b"},
        {.kind = kCrash, .at = seconds(3), .agents = "b"},
        {.kind = Trouble::Restart, .at = seconds(4), .agents = "b"},
        {.kind = Trouble::Reboot, .at = seconds(5), .agents = "b"}});
  EXPECT_EQ(run(), (Did{"xagent2", "+agent2", "-agent2", "+agent2", "xagent2"}));
}

TEST_F(FaultPlanTest, AReformattedDiskIsEmptiedWhileNobodyIsThere) {
  plan({{.kind = Trouble::Reformat, .at = seconds(2), .heal = seconds(1), .agents = "b"}});
  EXPECT_EQ(run(), (Did{"-agent2", "?agent2", "+agent2"}));
}

TEST_F(FaultPlanTest, WhatStandsStillGoesOnWithTheLastAndBeginsStopped) {
  plan({{.kind = Trouble::Pause, .at = seconds(1), .heal = seconds(5), .agents = "b"},
        {.kind = Trouble::Pause, .at = seconds(2), .heal = seconds(9), .agents = "b"},
        {.kind = kCrash, .at = seconds(3), .heal = seconds(4), .agents = "b"}});
  EXPECT_EQ(run(), (Did{"|agent2", "xagent2", "+agent2", "|agent2", ">agent2"}));
}

TEST_F(FaultPlanTest, ATroubleIsThereWhileItLasts) {
  plan({{.kind = Trouble::SlowDisk, .at = seconds(1), .heal = seconds(4), .size = 5, .agents = "b"},
        {.kind = Trouble::SlowDisk,
         .at = seconds(2),
         .heal = seconds(1),
         .size = 9,
         .agents = "b"}});
  std::vector<std::int64_t> sizes;
  while (agenda_.next() < kTimeMax) {
    agenda_.step();
    sizes.push_back(troubles_.size(Place{2}, Trouble::SlowDisk));
    EXPECT_EQ(troubles_.size(Place{1}, Trouble::SlowDisk), 0);
  }
  EXPECT_EQ(sizes, (std::vector<std::int64_t>{5, 9, 5, 0}));
  EXPECT_FALSE(troubles_.any());
}

TEST_F(FaultPlanTest, WhoIsCutOffLivesAndDiesByHimself) {
  plan({{.kind = Trouble::CutOff, .at = seconds(1), .heal = seconds(9), .agents = "b"},
        {.kind = kCrash, .at = seconds(2), .heal = seconds(3), .agents = "b"}});
  EXPECT_EQ(run(), (Did{"/agent2", "xagent2", "+agent2", "=agent2"}));
}

}  // namespace
}  // namespace meseta::fault_plan_test
