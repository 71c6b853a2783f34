#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "engine/registry/registry.hpp"
#include "tests/builders/agent.hpp"

namespace meseta {
namespace {

constexpr std::uint32_t kFewIds = 4;

std::uint32_t one_below(std::size_t end) {
  return *rc::gen::resize(100, rc::gen::inRange<std::uint32_t>(0, end));
}

Record any_registry_record() {
  const std::uint32_t n = 1 + one_below(kFewIds);
  const AgentId agent{1, n};
  const FrameworkId framework{1, n};
  const Text name(std::to_string(n));
  const std::uint32_t amount = 1 + one_below(9);
  const std::vector<Record> all{AgentAdmitted{agent, agent_info()},
                                AgentAdmitted{agent, agent_info("cpus:1")},
                                AgentUnreachable{agent, Time{amount}, amount > 4},
                                AgentReachable{agent},
                                AgentDeactivated{agent},
                                AgentReactivated{agent},
                                AgentDraining{agent, {seconds(amount)}},
                                AgentDrained{agent},
                                AgentGone{agent},
                                AgentForgotten{agent},
                                FrameworkAdmitted{framework, make_ref(FrameworkInfo{})},
                                FrameworkRemoved{framework},
                                WeightsUpdated{{{name, amount}}},
                                QuotasUpdated{{{name}}},
                                RateLimitsUpdated{},
                                MaintenanceScheduled{{{.machines = {{name}, {Text("other")}}}}},
                                MachinesDown{{{name}}},
                                MachinesUp{{{name}}}};
  return all[one_below(all.size())];
}

auto facts_about(const Registry& registry, std::uint32_t n) {
  const Registry::Agent* const known = registry.agent({1, n});
  const Registry::Agent agent = known == nullptr ? Registry::Agent{} : *known;
  return std::tuple(agent.info ? &*agent.info : nullptr, agent.reachable, agent.deactivated,
                    agent.drained, agent.drain, agent.unreachable_since, agent.shut_down,
                    registry.gone({1, n}), registry.frameworks().contains({1, n}),
                    registry.removed({1, n}));
}

auto other_facts(const Registry& registry) {
  const MaintenancePlan& plan = registry.maintenance();
  return std::tuple(registry.unreachable(), registry.weights(), registry.quotas(),
                    registry.rate_limits().has_value(), plan.schedule(), plan.scheduled(),
                    plan.down());
}

RC_GTEST_PROP(RegistryRecords, ARegistryThatIsCompactedAfterEachRecordHasTheSameFacts, ()) {
  const Registry::Options options{.removed_frameworks_max = 2, .gone_agents_max = 2};
  Registry plain(options);
  std::vector<Record> kept;
  for (int i = 0; i < 100; ++i) {
    plain.apply(kept.emplace_back(any_registry_record()));
    kept = compacted_registry(kept, options);
    RC_ASSERT(kept.size() <= 9 * kFewIds);
    Registry compacted(options);
    for (const Record& record : kept) compacted.apply(record);
    bool same = other_facts(compacted) == other_facts(plain);
    for (std::uint32_t n = 1; n <= kFewIds; ++n)
      same &= facts_about(compacted, n) == facts_about(plain, n);
    RC_ASSERT(same);
  }
}

}  // namespace
}  // namespace meseta
