// The victims that a master chooses in small clusters, beside those of brute force.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cmath>

#include "engine/allocator/victim_policy.hpp"
#include "engine/demand/copy.hpp"
#include "tests/engine/master/case_master.hpp"

namespace meseta::room_search_test {
namespace {

int below(int end) { return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0, end)); }
bool one_in(int all) { return below(all) == all - 1; }
std::string up_to(int most) { return std::to_string(1 + below(most)); }

struct Features {
  bool ports = one_in(3);
  bool cards = one_in(3);
  bool reservations = one_in(3);
  bool executors = one_in(2);
  bool ranks = one_in(3);
  std::uint32_t away_max = one_in(3) ? 1 + below(2) : 0;
};

// Adds a task or a group of two, as far as they fit.
void add_tasks(PreemptionCase& c, std::uint32_t agent, const Features& with) {
  TaskInfo info{.agent = {1, agent}, .role = Text(CaseMaster::kRoles.at((1 + below(4)) % 3))};
  if (with.executors && one_in(2)) {
    const bool custom = one_in(4);
    const Text name(info.role.str() + std::to_string(agent) + (custom ? "c" : ""));
    info.executor =
        make_ref(ExecutorInfo{.name = name, .resources = resources("cpus:1"), .custom = custom});
    if (one_in(2)) info.group = make_ref(TaskGroup{{Text(std::to_string(c.tasks.size()))}});
  }
  for (int i = 0; i < (info.group ? 2 : 1); ++i) {
    DemandShape shape{.resources = resources("cpus:" + up_to(2) + ";mem:" + up_to(3) + "00")};
    if (with.ports) shape.ports = below(3);
    if (with.cards && one_in(2)) shape.resources += resources("gpus:0." + up_to(7));
    Resources free = free_without(c, agent, {}).allocatable_to(info.role.view());
    if (info.executor && !free.contains(info.executor->resources)) return;
    if (info.executor) free -= info.executor->resources;
    const std::optional<Resources> used = copy_of(shape, free, below(5));
    if (!used) return;
    info.name = Text(std::to_string(c.tasks.size()));
    info.resources = make_ref(*used);
    info.priority = below(3) - 1;
    info.away =
        with.away_max > 0 && one_in(2) ? make_ref(AwayLimit{Text("g"), with.away_max}) : nullptr;
    c.tasks.push_back({info, hours(1 + below(20)), with.ranks ? below(3) : 0});
  }
}

void add_quotas(PreemptionCase& c) {
  const Text own("own");
  for (const Text& role : {Text("a"), Text("b")}) {
    const Quantity guarantee = consumed_without(c, role, {}) + Quantity::whole(below(8) - 5);
    if (guarantee > Quantity{} && one_in(3)) c.guarantees[role] = guarantee;
  }
  Quantity least = consumed_without(c, own, {});
  if (one_in(2)) {
    least = c.guarantees[own] = least + Quantity::whole(1 + below(8));
    c.lends = !one_in(4);
  }
  if (one_in(3)) c.limit = least + Quantity::whole(below(4));
}

PreemptionCase some_case(const Features& with) {
  PreemptionCase c;
  for (std::uint32_t agent = 0, agents = 1 + below(3); agent < agents; ++agent) {
    std::string total = "cpus:" + std::to_string(5 + below(5)) + ";mem:1200";
    if (with.ports) total += ";ports:[1-5]";
    if (with.cards) total += ";gpus:2";
    if (with.reservations) total += (one_in(3) ? ";cpus(a):" : ";cpus(own):") + up_to(3);
    c.agents.push_back(agent_resources(total));
    for (int i = 0; i < 6; ++i) add_tasks(c, agent, with);
  }
  add_quotas(c);
  c.shape = {.resources = resources("cpus:" + up_to(6) + ";mem:" + up_to(7) + "00"),
             .priority = 2 - below(4)};
  if (with.ports) c.shape.ports = below(4);
  if (with.ports && one_in(2)) c.shape.resources += resources("ports:[2-3]");
  if (with.cards && !one_in(4)) c.shape.resources += resources(one_in(2) ? "gpus:1" : "gpus:0.7");
  if (with.reservations && one_in(3)) c.shape.resources += resources("cpus(own):1");
  if (one_in(6)) c.host = below(3);
  return c;
}

void describe(const PreemptionCase& c, std::ostream& out) {
  for (const Resources& total : c.agents) out << "agent " << to_string(total) << "\n";
  for (const auto& [info, age, rank] : c.tasks) {
    out << "task " << info.name.str() << " on " << info.agent.number << " of " << info.role.str()
        << ": " << to_string(*info.resources) << ", priority " << info.priority.value_or(0)
        << ", rank " << rank << ", " << age / hours(1) << " h";
    if (info.executor) out << ", executor " << info.executor->name.str();
    if (info.group) out << ", group " << info.group->tasks[0].str();
    if (info.away) out << ", away " << info.away->away_max;
    out << "\n";
  }
  for (const auto& [role, cpus] : c.guarantees)
    out << "guarantee " << role.str() << " " << to_string(cpus) << "\n";
  if (c.limit) out << "limit " << to_string(*c.limit) << "\n";
  if (c.host) out << "host " << *c.host << "\n";
  out << "shape " << to_string(c.shape.resources) << ", " << c.shape.ports << " ports, priority "
      << c.shape.priority.value_or(0) << (c.lends ? ", lends\n" : "\n");
}

struct CaseRanks final : AllocationPolicy, VictimPolicy, AllocationPolicyMaker {
  explicit CaseRanks(const PreemptionCase& ranked) : c(ranked) {}
  [[nodiscard]] std::unique_ptr<AllocationPolicy> make() const override {
    return std::make_unique<CaseRanks>(c);
  }
  [[nodiscard]] Decisions decisions() const override { return {}; }
  Result<Rank> rank_victim(const PolicyVictim& victim, const PolicyAgent& /*agent*/) override {
    return Rank{{Ratio{c.tasks.at(std::stoi(victim.name.str())).rank}}};
  }
  const PreemptionCase& c;
};

// Each run has several cases, as few of them combine any two features.
constexpr int kCases = 10;

RC_GTEST_PROP(RoomSearch, TheVictimsAreTheCheapestOfAllAndTheirRoomIsOffered, ()) {
  for (int i = 0; i < kCases; ++i) {
    const Features with;
    const PreemptionCase c = some_case(with);
    CaseMaster m(
        c, {.allocator = {.policy_maker = with.ranks ? std::make_shared<CaseRanks>(c) : nullptr}});
    const VictimNames victims = m.demand();
    const std::optional<PlainCost> best = cheapest_victims(c);
    auto offers = m.said<Offers>(kFramework);  // Headroom is offered while the victims end.
    m.end(victims);
    if (offers.empty()) offers = m.said<Offers>(kFramework);
    const auto cost = offers.empty()
                          ? std::nullopt
                          : cost_of_victims(c, offers[0].offers.at(0).agent.number, victims);
    const bool same =
        best ? cost && cost->tasks == best->tasks && std::abs(cost->lost - best->lost) < 0.1
             : victims.empty() && offers.empty();
    if (same && m.said<KillTask>().empty()) continue;
    describe(c, RC_LOG());
    RC_FAIL("victims " + rc::toString(victims) + ", offers " + rc::toString(offers.size()) +
            ", cost " + (cost ? rc::toString(cost->tasks) : "none") + ", best " +
            (best ? rc::toString(best->tasks) : "none"));
  }
}

RC_GTEST_PROP(RoomSearch, AllCopiesTogetherTakeNoRoleBelowItsGuarantee, ()) {
  for (int i = 0; i < kCases; ++i) {
    const PreemptionCase c = some_case({});
    const VictimNames victims = CaseMaster(c, {.preemption = {.agents_max = 1}}).demand(4);
    for (const auto& [role, guarantee] : c.guarantees) {
      const Quantity least = std::min(guarantee, consumed_without(c, role, {}));
      if (role == Text("own") || consumed_without(c, role, victims) >= least) continue;
      describe(c, RC_LOG());
      RC_FAIL("victims " + rc::toString(victims));
    }
  }
}

// 300 agents with a task each. The youngest is on the first agent.
PreemptionCase many_agents() {
  PreemptionCase c{.shape = {.resources = resources("cpus:2"), .priority = 1}};
  for (std::uint32_t i = 0; i < 300; ++i) {
    c.agents.push_back(resources("cpus:2"));
    c.tasks.push_back(case_task(std::to_string(i), i, "cpus:2", seconds(100 + i)));
  }
  return c;
}

TEST(RoomSearch, ADecisionComparesABoundedNumberOfAgents) {
  PreemptionCase c = many_agents();
  c.tasks[64].info.resources = make_ref(resources("cpus:0.1"));
  EXPECT_EQ(CaseMaster(c).demand(), VictimNames{"0"});
  EXPECT_EQ(CaseMaster(c, {.preemption = {.agents_max = 65}}).demand(), VictimNames{"64"});
}

TEST(RoomSearch, AnExecutorThatLeavesNoLongerCountsForAGuarantee) {
  PreemptionCase c = many_agents();
  const auto executor = make_ref(ExecutorInfo{.name = Text("e"), .resources = resources("cpus:1")});
  for (PreemptionCase::Task& task : c.tasks) {
    task.info.resources = make_ref(resources("cpus:1"));
    task.info.executor = executor;
  }
  c.guarantees[Text("a")] = Quantity::whole(597);
  EXPECT_EQ(CaseMaster(c).demand(2), VictimNames{"0"});
}

TEST(RoomSearch, ItGoesOnUntilAnAgentSuits) {
  PreemptionCase c = many_agents();
  c.shape.resources = c.agents.back() = resources("cpus:3");
  EXPECT_EQ(CaseMaster(c).demand(), VictimNames{"299"});
}

}  // namespace
}  // namespace meseta::room_search_test
