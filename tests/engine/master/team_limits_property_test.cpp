// No launch and no reservation takes a team above its limit. The test plays the agents, so it
// counts what they were told, and reads none of the master's books.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <array>
#include <memory>
#include <random>

#include "tests/engine/master/harness.hpp"

namespace meseta::team_limits_property_test {
namespace {

struct Scheduler {
  const char* role;
  const char* principal;
  bool is_of_team;
};
// The third one is a namespace that an admin has made, and that the team may deploy.
constexpr std::array<Scheduler, 4> kSchedulers{
    {{"shop", "ann", true}, {"*", "ann", true}, {"*", "admin", true}, {"shop", "bob", false}}};
constexpr std::array kNeeds{"cpus:1;mem:64", "cpus:0.5;mem:1024", "cpus:2;mem:32"};
constexpr std::size_t kAgents = 3;

class LimitedCluster {
 public:
  explicit LimitedCluster(std::uint32_t seed) : random_(seed) {
    change_limit();
    elect();
    for (std::size_t i = 0; i < kAgents; ++i) connect(i);
  }

  void step() {
    const std::uint32_t verb = below(20);
    if (verb < 9) accept(below(kSchedulers.size()));
    if (verb == 9 || verb == 10) operate(machines_[below(kAgents)]);
    if (verb == 11 || verb == 12) end_task(machines_[below(kAgents)]);
    if (verb == 13) change_limit();
    if (verb == 14 && below(3) == 0) elect();
    if (verb > 14) connect(below(kAgents));
    m_->advance(milliseconds(10));
    hear();
  }

  [[nodiscard]] std::size_t growths() const { return growths_; }

 private:
  struct Machine {
    AgentId id;
    SessionId session;  // Invalid until it has registered with the present leader.
    Resources total = agent_info()->resources;
    std::vector<RegisterAgent::Running> tasks;
  };
  struct Subscriber {
    FrameworkId id;
    SessionId session;
    std::vector<Offer> offers;  // With those that were rescinded, which it may have missed.
  };

  std::uint32_t below(std::size_t end) { return static_cast<std::uint32_t>(random_() % end); }

  static bool is_reserved_by_team(const Resource& one) {
    return one.reserved() && one.reservations->back().principal.view() == "ann";
  }

  [[nodiscard]] Quantities used() const {
    Quantities sum;
    for (const Machine& machine : machines_) {
      machine.total.for_each([&](const Resource& one) {
        if (is_reserved_by_team(one)) sum.add(one.name, one.scalar);
      });
      for (const RegisterAgent::Running& one : machine.tasks) {
        const auto* const owner = std::ranges::find(subscribers_, one.framework, &Subscriber::id);
        if (!kSchedulers[owner - subscribers_.begin()].is_of_team) continue;
        one.task->resources->for_each([&](const Resource& part) {
          if (!is_reserved_by_team(part)) sum.add(part.name, part.scalar);
        });
      }
    }
    return sum;
  }

  // Takes what the master has said in its latest event, and checks the rule.
  void hear() {
    const Quantities before = used();
    for (const Want& want : m_->wants(Want::Verb::Persist)) records_.push_back(*want.record);
    for (Machine& machine : machines_) {
      for (const ApplyOperation& one : m_->said<ApplyOperation>(machine.session))
        machine.total = machine.total - one.from + one.to;
      for (const RunTask& run : m_->said<RunTask>(machine.session))
        machine.tasks.push_back({run.framework, run.task, TaskState::Running, TaskState::Running});
    }
    for (Subscriber& one : subscribers_) {
      for (const Offers& message : m_->said<Offers>(one.session))
        one.offers.insert(one.offers.end(), message.offers.begin(), message.offers.end());
    }
    const Quantities after = used();
    for (const auto& [name, limit] : team_.limits) {
      if (after.get(name) <= before.get(name)) continue;
      RC_ASSERT(after.get(name).milli <= limit.milli);
      ++growths_;
    }
  }

  template <class Message>
  void say(SessionId session, Message message) {
    m_->say(session, std::move(message));
    hear();
  }
  void store() {
    m_->store();
    hear();
  }

  void change_limit() {
    team_.limits.clear();
    if (below(8) != 0) team_.limits.push_back({KnownName::Cpus, Quantity::whole(below(11))});
    if (below(2) != 0) team_.limits.push_back({KnownName::Mem, Quantity::whole(below(8000))});
    if (!m_) return;
    m_->report(UpdateTeams{{team_}});
    hear();
  }

  void elect() {
    m_ = std::make_unique<MasterHarness>();
    m_->report(UpdateTeams{{team_}});
    m_->elect(records_, Epoch{++numbers_});
    for (Machine& machine : machines_) machine.session = {};
    hear();
    for (std::size_t i = 0; i < kSchedulers.size(); ++i) {
      FrameworkInfo info = framework_info(kSchedulers[i].role);
      info.principal = Text(kSchedulers[i].principal);
      if (info.principal.view() == "admin") {
        info.name = Text("shop");
        info.drain_delay = seconds(1);
      }
      Subscriber& one = subscribers_[i];
      one.session = SessionId{++numbers_};
      say(one.session, subscribe(std::move(info), one.id));
      store();
      if (!one.id.valid()) one.id = m_->said<Subscribed>(one.session).at(0).framework;
    }
  }

  void connect(std::size_t i) {
    Machine& machine = machines_[i];
    if (machine.session.valid()) return;
    machine.session = SessionId{++numbers_};
    say(machine.session,
        RegisterAgent{.agent = machine.id,
                      .info = agent_info("cpus:4;mem:4096", "h" + std::to_string(i)),
                      .tasks = machine.tasks,
                      .total = machine.total});
    store();
    if (!machine.id.valid()) machine.id = m_->said<AgentRegistered>(machine.session).at(0).agent;
  }

  Resources some_reservation(const char* principal) {
    Reservation made = reservation("shop");
    made.principal = Text(principal);
    return resources(kNeeds[below(kNeeds.size())]).push_reservation(made);
  }

  Operation some_conversion(const char* principal) {
    const Resources named = some_reservation(principal);
    if (below(3) == 0) return {.content = Operation::Unreserve{named}};
    return {.content = Operation::Reserve{{}, named}};
  }

  void accept(std::size_t i) {
    Subscriber& one = subscribers_[i];
    if (one.offers.empty()) return;
    const auto chosen = one.offers.end() - 1 - below(std::min<std::size_t>(one.offers.size(), 4));
    Accept call{.offers = {chosen->id}, .refuse = Duration{}};
    for (std::uint32_t left = below(4); left > 0; --left) {
      if (below(4) == 0) {
        call.operations.push_back(some_conversion(kSchedulers[i].principal));
        continue;
      }
      TaskInfo task =
          task_info(std::to_string(++numbers_), chosen->agent, kNeeds[below(kNeeds.size())]);
      if (below(4) == 0) task.resources = make_ref(some_reservation(below(2) == 0 ? "ann" : "bob"));
      call.operations.push_back({.content = Operation::Launch{{make_ref(std::move(task))}}});
    }
    one.offers.erase(chosen);
    say(one.session, std::move(call));
  }

  void operate(const Machine& machine) {
    const char* const principal = below(3) == 0 ? "bob" : "ann";
    say(kOperator, OperateOnAgent{++numbers_, machine.id, some_conversion(principal),
                                  Text(below(2) == 0 ? principal : "admin")});
  }

  void end_task(Machine& machine) {
    if (machine.tasks.empty()) return;
    const auto chosen = machine.tasks.begin() + below(machine.tasks.size());
    const StatusUpdate end{.framework = chosen->framework,
                           .agent = machine.id,
                           .task = chosen->task->name,
                           .state = TaskState::Finished,
                           .latest_state = TaskState::Finished};
    machine.tasks.erase(chosen);
    if (machine.session.valid()) say(machine.session, Update{end});
  }

  std::mt19937 random_;
  TeamSettings team_{
      .name = Text("ann"), .principals = {Text("ann")}, .namespaces = {Text("shop")}};
  std::unique_ptr<MasterHarness> m_;
  std::vector<Record> records_;
  std::array<Machine, kAgents> machines_;
  std::array<Subscriber, kSchedulers.size()> subscribers_;
  std::uint32_t numbers_ = 100;
  std::size_t growths_ = 0;
};

RC_GTEST_PROP(TeamLimits, NoLaunchOrReservationTakesATeamAboveItsLimit, (std::uint32_t seed)) {
  LimitedCluster cluster(seed);
  for (int i = 0; i < 400; ++i) cluster.step();
  RC_CLASSIFY(cluster.growths() > 10, "the team has grown more than ten times under a limit");
}

TEST(TeamLimits, ATeamGetsWhatItsLimitLeaves) {
  MasterHarness m;
  const auto limit_to = [&](std::int64_t cpus) {
    m.report(UpdateTeams{{{.name = Text("ann"),
                           .principals = {framework_info().principal},
                           .limits = {{KnownName::Cpus, Quantity::whole(cpus)}}}}});
  };
  limit_to(3);
  m.elect();
  const AgentId agent = m.admit_agent(kAgent);
  m.admit_framework(kFramework, framework_info("*"));
  const Offer first = m.offers(kFramework).at(0);
  EXPECT_EQ(first.resources.cpus(), Quantity::whole(3));
  m.say(kFramework, launch_on({first.id}, {task("a", agent, "cpus:2;mem:64")}, Duration{}));
  m.advance(seconds(1));
  EXPECT_EQ(m.said<Offers>(kFramework).at(0).offers.at(0).resources.cpus(), Quantity::whole(1));

  limit_to(1);
  EXPECT_EQ(m.said<Rescind>(kFramework).size(), 1);
  EXPECT_TRUE(m.said<KillTask>(kAgent).empty());
}

TEST(TeamLimits, ASharedVolumeCountsForItsCreator) {
  Resource shared = shared_volume("a", "shop");
  Disk disk = *shared.disk;
  disk.persistence_principal = Text("ann");
  shared.disk = make_ref(std::move(disk));
  const TeamBooks::Team team{.terms = {.principals = {Text("ann")}}};
  EXPECT_EQ(team.reserved_in(Resources(shared)), quantities("disk:100"));
}

}  // namespace
}  // namespace meseta::team_limits_property_test
