#include "engine/master/declared_services.hpp"

#include <algorithm>

#include "engine/event/scheduler_events.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/spared_tasks.hpp"

namespace meseta::master {

namespace {

constexpr std::size_t kDeclaredServicesMax = 1'000;

void keep_resources(State& m, const FrameworkRecord& framework, KeptResources kept) {
  const DeclaredService* const service = declared_service(framework, kept.name.view());
  if (kept.resources.empty() ||
      (framework.services && (service == nullptr || !service->keeps_room)))
    return;
  kept.framework = framework.id;
  m.kept_resources.push_back(std::move(kept));
}

void make_kept_offer(State& m, const KeptResources& kept, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  const DeclaredService* const service = declared_service(framework, kept.name.view());
  const Slot host = m.agents.find(kept.agent);
  if (service == nullptr || !service->keeps_room || !framework.active() || host == kNoSlot) return;
  AgentRecord& agent = m.agents[host];
  const Text& role = framework.roles[kept.role];
  const std::vector<Text>& roles = framework.info->roles;
  const Resources resources = m.allocator->with_better_cards(kept.agent, kept.resources);
  if (agent.state != AgentState::Registered ||
      std::find(roles.begin(), roles.end(), role) == roles.end() ||
      !m.allocator->offer(framework.id, role, kept.agent, resources, turn.now)) {
    return;
  }
  const OfferTable::Number number = m.offers.make({.resources = resources,
                                                   .made = turn.now,
                                                   .agent = host,
                                                   .framework = slot,
                                                   .role = kept.role,
                                                   .priority = kept.priority.value_or(kNoPriority),
                                                   .for_replacement = true});
  append<&OfferRecord::of_agent>(m.offers, agent.offers, number);
  append<&OfferRecord::of_framework>(m.offers, framework.offers, number);
  ++m.stats.offers_made;
  const Offer offer{.id = m.offers.id(number),
                    .agent = kept.agent,
                    .info = agent.info,
                    .role = role,
                    .resources = resources,
                    .unavailability = agent.unavailability,
                    .shape = Text(std::string(kKeptRoomMark) + service->name.str())};
  turn.out.send(framework.session, Offers{{offer}});
}

}  // namespace

void on(State& m, const DeclareServices& call, Slot framework, const Turn& turn) {
  const std::vector<DeclaredService>& all = call.services;
  const auto disordered = [](const auto& a, const auto& b) {
    return a.name.view() >= b.name.view();
  };
  if (!m.frameworks[framework].is_namespace() || all.size() > kDeclaredServicesMax ||
      std::adjacent_find(all.begin(), all.end(), disordered) != all.end()) {
    ++m.stats.refusals;
    return;
  }
  m.frameworks[framework].services = all;
  m.has_services = m.has_services || !all.empty();
  notify_of_drains(m, framework, turn);
}

const DeclaredService* declared_service(const FrameworkRecord& framework, std::string_view task) {
  if (!framework.services) return nullptr;
  const std::string_view name = task.substr(0, task.find('.'));
  const auto found =
      std::partition_point(framework.services->begin(), framework.services->end(),
                           [&](const DeclaredService& one) { return one.name.view() < name; });
  return found != framework.services->end() && found->name.view() == name ? &*found : nullptr;
}

bool is_healthy_instance(const State& m, Slot task) {
  const TaskRecord& record = m.tasks[task];
  const std::string_view name = record.name.view();
  if (record.state != TaskState::Running || record.kill_wanted ||
      name.find('.') != name.rfind('.') || m.agents[record.agent].state != AgentState::Registered) {
    return false;
  }
  const Ref<Supervision>& supervision = record.info->supervision;
  if (!supervision || supervision->health.kind == CheckKind::None) return true;
  const Ref<StatusDetails>* const details = m.details.find(task);
  return details != nullptr && *details && (*details)->healthy.value_or(false);
}

void keep_resources_of(State& m, Slot task) {
  if (preemption_of(m, task)) return;
  const TaskRecord& record = m.tasks[task];
  keep_resources(m, m.frameworks[record.framework],
                 {record.name, m.agents[record.agent].id, record.role, *record.info->resources,
                  record.info->priority});
}

void keep_resources_of(State& m, const ExecutorRecord& executor) {
  keep_resources(
      m, m.frameworks[executor.framework],
      {executor.info->name, m.agents[executor.agent].id, executor.role, executor.info->resources});
}

void offer_kept_resources(State& m, const Turn& turn) {
  std::erase_if(m.kept_resources, [&](const KeptResources& kept) {
    const Slot slot = m.frameworks.find(kept.framework);
    if (slot == kNoSlot) return true;
    if (!m.frameworks[slot].services && turn.now < m.elected + kDeclarationWait) return false;
    make_kept_offer(m, kept, slot, turn);
    return true;
  });
}

}  // namespace meseta::master
