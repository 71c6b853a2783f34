// Demands, tasks, quotas and agents come and go at random while room is held. No resource is ever
// given twice, and in the end all are free.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <array>
#include <random>
#include <string>
#include <vector>

#include "tests/builders/demand.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta::holds_property_test {
namespace {

constexpr std::array kRoles{"dev", "dev/sub", "ops"};
constexpr std::array kNeeds{"cpus:1",
                            "cpus:2;mem:1024",
                            "cpus:4",
                            "cpus:1;gpus:0.5",
                            "cpus:1;gpus:0.3",
                            "cpus:1;gpus:2",
                            "cpus:1;ports:[1-2]",
                            "cpus:1;licences:1",
                            "cpus(dev):1",
                            "cpus:4000000000000"};

class Churn {
 public:
  explicit Churn(std::uint32_t seed) : random_(seed) {
    m_.elect();
    for (std::uint32_t i = 0; i < 2; ++i)
      agents_.push_back(m_.admit_agent(session_of_agent(i), info_));
    for (std::uint32_t i = 0; i < kRoles.size(); ++i) join(i);
  }

  void step() {
    const std::uint32_t framework = below(kRoles.size());
    const std::uint32_t verb = below(24);
    if (verb < 4) ask(framework);
    if (verb == 4) set_quota(framework);
    if (verb == 5) change_agent(below(2));
    if (verb == 6 && below(4) == 0) {
      leave(framework);
      join(framework);
    }
    if (verb == 7) m_.advance(seconds(below(40)));
    if (verb >= 8 && verb < 12) end_a_task(below(2));
    if (verb >= 12) answer(framework);
    m_.advance(milliseconds(below(60)));
    for (const AgentId agent : agents_) check(agent);
  }

  void end() {
    for (std::uint32_t i = 0; i < kRoles.size(); ++i) leave(i);
    const Allocator& allocator = *m_.master().allocator();
    for (const AgentId agent : agents_) RC_ASSERT(allocator.free(agent) == allocator.total(agent));
    RC_CLASSIFY(m_.stats().tasks_preempted > 0, "preempted");
    RC_CLASSIFY(allocator.stats().holds_granted > 0, "granted");
  }

 private:
  static SessionId session_of_agent(std::uint32_t i) { return SessionId{kAgent.value + i}; }
  std::uint32_t below(std::size_t end) { return static_cast<std::uint32_t>(random_() % end); }
  Priority some_priority() { return static_cast<Priority>(below(4)) - 2; }

  void join(std::uint32_t i) {
    FrameworkInfo info = framework_info(kRoles[i]);
    info.capabilities.gpu_resources = true;
    info.priority = some_priority();
    sessions_[i] = SessionId{++numbers_};
    frameworks_[i] = m_.admit_framework(sessions_[i], info);
    ask(i);
  }
  void leave(std::uint32_t i) {
    m_.say(sessions_[i], Teardown{});
    m_.store();
  }
  void ask(std::uint32_t i) {
    std::vector<CountedShape> shapes;
    for (std::uint32_t n = below(4); n > 0; --n) {
      const DemandShape shape{
          .name = Text(std::to_string(n)), .ports = below(2), .priority = some_priority()};
      const std::uint32_t count = below(6);
      shapes.push_back(copies(count, kNeeds[below(kNeeds.size())], shape));
    }
    m_.say(sessions_[i], RequestOffers{demand_for(std::move(shapes), kRoles[i])});
  }
  void set_quota(std::uint32_t i) {
    QuotaConfig quota{
        .role = Text(kRoles[i]), .lend = below(2) == 0, .priority_max = some_priority()};
    quota.guarantees = {{KnownName::Cpus, Quantity::whole(below(5))}};
    if (below(2) == 0) quota.limits = {{KnownName::Cpus, Quantity::whole(4 + below(4))}};
    m_.say(kOperator, UpdateQuotas{++numbers_, {quota}, true});
    m_.store();
  }
  void change_agent(std::uint32_t i) {
    if (below(2) == 0) {
      const Resources lent = below(2) == 0 ? Resources{} : revocable(resources("cpus:1"));
      return m_.say(session_of_agent(i), AgentTotal{info_->resources + lent});
    }
    m_.say(kOperator, DeactivateAgent{++numbers_, agents_[i]});
    m_.store();
    m_.say(kOperator, ReactivateAgent{++numbers_, agents_[i]});
    m_.store();
  }
  void answer(std::uint32_t i) {
    const Master& master = m_.master();
    const Slot number = master.frameworks()[master.frameworks().find(frameworks_[i])].offers.first;
    if (number == kNoSlot) return;
    const OfferRecord& offer = master.offer_table()[number];
    const OfferId id = master.offer_table().id(number);
    if (below(6) == 0) return m_.say(sessions_[i], Decline{{id}, seconds(below(3))});
    TaskInfo info{.name = Text(std::to_string(++numbers_)),
                  .agent = master.agents()[offer.agent].id,
                  .resources = make_ref(offer.resources)};
    m_.say(sessions_[i], launch_on({id}, {make_ref(std::move(info))}));
  }
  void end_a_task(std::uint32_t i) {
    const Master& master = m_.master();
    std::vector<StatusUpdate> ends;
    master.task_table().for_each(
        master.agents()[master.agents().find(agents_[i])].tasks, [&](Slot slot) {
          const TaskRecord& one = master.task_table()[slot];
          if (below(one.kill_wanted ? 2 : 12) != 0) return;
          ends.push_back({.framework = master.frameworks()[one.framework].id,
                          .agent = agents_[i],
                          .task = one.name,
                          .state = TaskState::Killed,
                          .latest_state = TaskState::Killed});
        });
    for (const StatusUpdate& status : ends) m_.say(session_of_agent(i), Update{status});
  }
  void check(AgentId id) const {
    const Master& master = m_.master();
    const AgentRecord& agent = master.agents()[master.agents().find(id)];
    Resources left = master.allocator()->total(id) - master.allocator()->free(id);
    const auto take = [&](const Resources& part) {
      RC_ASSERT(left.contains(part));
      left -= part;
    };
    master.task_table().for_each(
        agent.tasks, [&](Slot slot) { take(*master.task_table()[slot].info->resources); });
    for_each<&OfferRecord::of_agent>(master.offer_table(), agent.offers, [&](Slot slot) {
      take(master.offer_table()[slot].resources);
    });
  }

  std::mt19937 random_;
  Ref<AgentInfo> info_ = agent_info("cpus:4;cpus(dev):1;mem:4096;gpus:2;ports:[1-4];licences:1");
  MasterHarness m_{{.preemption = {.enabled = true, .agents_max = 1}}};
  std::vector<AgentId> agents_;
  std::array<SessionId, kRoles.size()> sessions_;
  std::array<FrameworkId, kRoles.size()> frameworks_;
  std::uint32_t numbers_ = 100;
};

RC_GTEST_PROP(Holds, NeitherLoseNorDoubleResources, (std::uint32_t seed)) {
  Churn cluster(seed);
  for (int i = 0; i < 400; ++i) cluster.step();
  cluster.end();
}

}  // namespace
}  // namespace meseta::holds_property_test
