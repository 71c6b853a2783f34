// A hostile framework makes random calls: with offers and tasks of others, unknown ids, repeated
// calls, and messages of agents and operators. It cannot use resources, so all other processes must
// get the same messages and offers at the same times as without it.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "backends/sim/world.hpp"
#include "model/workload/load.hpp"
#include "tests/builders/acls.hpp"
#include "tests/builders/agent.hpp"
#include "tests/builders/framework.hpp"
#include "tests/builders/task.hpp"

namespace meseta::hostile_framework_test {
namespace {

constexpr std::uint32_t kAgents = 3;
constexpr std::uint32_t kHostile = 2;  // Among the frameworks.

FrameworkSpec framework(const std::string& name, std::uint32_t tasks) {
  FrameworkSpec spec{.name = name, .role = name, .principal = name, .failover_timeout = hours(1)};
  spec.batch = BatchLoad{.tasks = tasks,
                         .task = {.resources = "cpus:1;mem:1024"},
                         .arrivals = {.kind = Arrivals::Kind::Every, .interval = milliseconds(700)},
                         .duration = Distribution::fixed(seconds(5))};
  return spec;
}

Scenario cluster() {
  Scenario scenario;
  scenario.name = "hostile";
  scenario.duration = seconds(40);
  // Latencies are random for each message of a session, so another message would change the later
  // ones.
  scenario.network.latency = Distribution::fixed(milliseconds(1));
  scenario.cluster = {{.name = "a", .count = kAgents, .resources = "cpus:4;mem:16384"}};
  scenario.frameworks = {framework("web", 30), framework("db", 30), framework("hostile", 0)};
  const auto nothing = [](const char* name) {
    return Quantities::Amount{ResourceName(name), Quantity{}};
  };
  scenario.policy.quotas = {
      {.role = Text("hostile"), .guarantees = {}, .limits = {nothing("cpus"), nothing("mem")}}};
  scenario.policy.acls = acls({{Action::RegisterFrameworks, some({"hostile"}), some({"hostile"})},
                               {Action::RegisterFrameworks, some({"hostile"}), none()},
                               {Action::RegisterAgents, some({"hostile"}), none()},
                               {Action::UpdateWeights, some({"hostile"}), none()},
                               {Action::UpdateQuotas, some({"hostile"}), none()},
                               {Action::StartMaintenances, some({"hostile"}), none()},
                               {Action::DeactivateAgents, some({"hostile"}), none()},
                               {Action::DrainAgents, some({"hostile"}), none()},
                               {Action::MarkAgentsGone, some({"hostile"}), none()},
                               {Action::TeardownFrameworks, some({"hostile"}), none()}});
  return scenario;
}

// The messages to all processes but the master and the hostile framework, with their times.
// Messages to agents about tasks and operations of the hostile framework are omitted.
class Witness final : public Observer {
 public:
  using Seen = std::tuple<std::uint64_t, std::int64_t, std::string>;

  void handled(const Handled& what, std::span<const Want> wants) override {
    for (const Want& want : wants) {
      if (want.verb == Want::Verb::Close) ended.insert(want.session.value);
    }
    const NodeId hostile{1 + kAgents + kHostile};
    if (what.target == hostile && what.event.session.valid()) session = what.event.session;
    if (what.target == NodeId{0} || what.target == hostile) return;
    if (is_about_him<AckForward>(what.event) || is_about_him<OperationAckForward>(what.event))
      return;
    seen.emplace_back(what.target.value, what.now.ns, what.event.body.digest().hex());
  }

  template <EventType T>
  [[nodiscard]] bool is_about_him(const Event& event) const {
    return event.body.is<T>() && event.as<T>().framework == hostile_framework;
  }

  std::vector<Seen> seen;
  SessionId session;              // The latest session of the hostile framework.
  std::set<std::uint64_t> ended;  // Sessions that were closed by either side.
  FrameworkId hostile_framework;
};

// Ids that exist and ids that do not, of this epoch and of others.
template <class Id>
Id random_id() {
  return {*rc::gen::element<std::uint32_t>(0, 1, 1, 1, 2), *rc::gen::inRange<std::uint32_t>(0, 9)};
}
Text random_task() { return number_name(*rc::gen::inRange<std::uint32_t>(0, 9), 0); }
std::vector<OfferId> random_offers() {
  std::vector<OfferId> offers(*rc::gen::inRange<std::size_t>(0, 4));
  for (OfferId& offer : offers) offer = {1, *rc::gen::inRange<std::uint32_t>(0, 60)};
  return offers;
}
Uuid random_uuid() { return {*rc::gen::inRange<std::uint64_t>(0, 3), 1}; }
std::vector<Text> random_roles() {
  return *rc::gen::element(std::vector<Text>{}, std::vector<Text>{Text("hostile")},
                           std::vector<Text>{Text("web")});
}

class Attack {
 public:
  explicit Attack(std::vector<std::pair<int, int>> calls)
      : calls_(std::move(calls)), census_(3), world_(scenario_, census_, {.observer = &witness}) {}

  // The milliseconds before each call.
  void run() {
    world_.run_until(Time{} + seconds(2));
    witness.hostile_framework = world_.framework_id(kHostile);
    for (const auto& [wait_ms, what] : calls_) {
      world_.run_until(world_.now() + milliseconds(wait_ms));
      if (witness.ended.contains(witness.session.value)) continue;  // Until it resubscribes.
      const std::uint64_t before = counted();
      say(what);
      world_.run_until(world_.now());
      RC_ASSERT(counted() > before);
    }
    world_.run();
    RC_ASSERT(world_.violations().empty());
  }

  Witness witness;

 private:
  // All its calls are.
  [[nodiscard]] std::uint64_t counted() const {
    const MasterStats stats = world_.master_stats();
    return stats.calls + stats.refusals + stats.ignored;
  }

  template <EventType T>
  void send(T message, bool on_session = true) {
    Loop& loop = world_.loop();
    loop.deliver(NodeId{0}, on_session ? witness.session : SessionId{},
                 loop.dispatcher().bodies().make(std::move(message)), world_.now());
  }

  void say(int what) {
    const auto refuse =
        *rc::gen::element<std::optional<Duration>>(std::nullopt, Duration{}, days(9));
    const Text principal("hostile");
    switch (what) {
      case 0:
        return send(launch_on(random_offers(), {task("0", random_id<AgentId>())}, refuse));
      case 1:
        return send(Decline{random_offers(), refuse});
      case 2:
        return send(Ack{random_id<AgentId>(), random_task(), random_uuid()});
      case 3:
        return send(Kill{random_task(), random_id<AgentId>()});
      case 4:
        if (*rc::gen::arbitrary<bool>()) return send(Suppress{random_roles()});
        return send(Revive{random_roles()});
      case 5:
        return send(Reconcile{{{random_task(), random_id<AgentId>()}}});
      case 6:
        return send(AcceptInverse{random_offers(), refuse});
      case 7:
        return send(DeclineInverse{random_offers(), refuse});
      case 8:
        return send(Update{{.framework = random_id<FrameworkId>(),
                            .agent = random_id<AgentId>(),
                            .task = random_task(),
                            .state = TaskState::Failed,
                            .latest_state = TaskState::Failed}});
      case 9:
        if (*rc::gen::arbitrary<bool>()) return send(UnregisterAgent{});
        return send(AgentTotal{resources("cpus:99")});
      case 10: {
        RegisterAgent greeting{.agent = random_id<AgentId>(), .info = agent_info()};
        greeting.principal = principal;
        return send(std::move(greeting), *rc::gen::arbitrary<bool>());
      }
      case 11: {
        FrameworkInfo info = framework_info(*rc::gen::element("web", "hostile"));
        info.principal = principal;
        const FrameworkId who =
            *rc::gen::arbitrary<bool>() ? witness.hostile_framework : random_id<FrameworkId>();
        return send(subscribe(info, who));
      }
      case 12:
        return say_as_operator(principal);
      case 13:
        return say_nonsense();
      default:
        return send(Teardown{});
    }
  }

  void say_as_operator(const Text& principal) {
    const bool on_session = *rc::gen::arbitrary<bool>();
    const AgentId agent = random_id<AgentId>();
    switch (*rc::gen::inRange(0, 6)) {
      case 0:
        return send(UpdateWeights{1, {{Text("web"), 9}}, principal}, on_session);
      case 1:
        return send(TeardownFramework{1, random_id<FrameworkId>(), principal}, on_session);
      case 2:
        return send(DeactivateAgent{1, agent, principal}, on_session);
      case 3:
        return send(DrainAgent{1, agent, {.mark_gone = true}, principal}, on_session);
      case 4:
        return send(MarkAgentGone{1, agent, principal}, on_session);
      default:
        return send(UpdateQuotas{1, {{Text("web"), {}, {}}}, false, principal}, on_session);
    }
  }

  // Messages of masters and agents, and calls with unknown operations.
  void say_nonsense() {
    const FrameworkId framework = random_id<FrameworkId>();
    const AgentId agent = random_id<AgentId>();
    switch (*rc::gen::inRange(0, 7)) {
      case 0:
        return send(RunTask{.framework = framework, .task = task("0", agent)});
      case 1:
        return send(ShutdownFramework{framework});
      case 2:
        return send(AgentRegistered{agent});
      case 3:
        return send(ExitedExecutor{.framework = framework, .executor = Text("e")});
      case 4:
        return send(
            OperationUpdate{{.framework = framework, .agent = agent, .uuid = random_uuid()}});
      case 5:
        return send(OperationAck{agent, Text("o"), random_uuid()});
      default:
        return send(ReconcileOperations{{{Text("o"), agent}}});
    }
  }

  const Scenario scenario_ = cluster();
  std::vector<std::pair<int, int>> calls_;
  Census census_;
  World world_;
};

RC_GTEST_PROP(HostileFramework, IsNoticedByNobody, ()) {
  const auto calls = *rc::gen::container<std::vector<std::pair<int, int>>>(rc::gen::pair(
      rc::gen::inRange(0, 900),
      rc::gen::weightedOneOf<int>({{40, rc::gen::inRange(0, 14)}, {1, rc::gen::just(14)}})));
  Attack attack(calls);
  Attack peace({});
  attack.run();
  peace.run();
  RC_ASSERT(attack.witness.seen == peace.witness.seen);
}

}  // namespace
}  // namespace meseta::hostile_framework_test
