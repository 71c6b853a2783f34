// Makes inverse offers to the frameworks that use agents with planned maintenance.
#include <algorithm>

#include "engine/allocator/state.hpp"

namespace meseta {

void Allocator::State::ask(Maintenance::Pair pair, Time from) {
  if (agents[pair.agent].active && frameworks[pair.framework].active) maintenance.ask(pair, from);
}

void Allocator::State::begin_use(std::uint32_t framework, AgentSlot agent,
                                 const Resources& resources) {
  if (!maintenance.planned(agent)) return;
  maintenance.add_use({agent, framework}, resources);
  ask({agent, framework}, maintenance.soon());
}

void Allocator::State::ask_agent(AgentSlot agent) {
  for (const Maintenance::Pair pair : maintenance.of_agent(agent)) ask(pair, maintenance.soon());
}

void Allocator::State::ask_framework(std::uint32_t framework) {
  for (const Maintenance::Pair pair : maintenance.of_framework(framework)) {
    maintenance.drop_refusal(pair);
    ask(pair, Time{});
  }
}

void Allocator::State::leave_agent_alone(AgentSlot agent) {
  for (const Maintenance::Pair pair : maintenance.of_agent(agent)) {
    maintenance.take_back(pair);
    maintenance.call_off(pair);
  }
}

// Activates or deactivates a framework. On activation, the framework's earlier refusals of inverse
// offers are dropped, so it is asked again.
void Allocator::State::set_active(std::uint32_t framework, bool active) {
  if (frameworks[framework].active == active) return;
  frameworks[framework].active = active;
  if (active) return ask_framework(framework);
  for (const Maintenance::Pair pair : maintenance.of_framework(framework)) {
    maintenance.take_back(pair);
    maintenance.call_off(pair);
  }
}

void Allocator::begin_maintenance(AgentId agent, std::span<const AgentUse> uses) {
  State& state = *state_;
  const AgentSlot slot = state.agent_slot(agent);
  state.maintenance.drop_agent(slot);
  state.maintenance.plan(slot);
  for (const AgentUse& use : uses) {
    state.begin_use(state.framework_slot(use.framework), slot, use.resources);
  }
}

void Allocator::end_maintenance(AgentId agent) {
  state_->maintenance.drop_agent(state_->agent_slot(agent));
}

void Allocator::run_inverse(Time now, std::vector<InverseGrant>& grants) {
  State& state = *state_;
  state.advance_to(now);
  std::vector<Maintenance::Pair> pairs;
  state.maintenance.take(now, pairs);
  if (pairs.empty()) return;
  const std::size_t first = grants.size();
  for (const auto& [agent, framework] : pairs) {
    grants.push_back({state.frameworks[framework].id, state.agent_ids[agent]});
  }
  std::sort(grants.begin() + static_cast<std::ptrdiff_t>(first), grants.end(),
            [](const InverseGrant& a, const InverseGrant& b) {
              return std::pair(a.agent, a.framework) < std::pair(b.agent, b.framework);
            });
}

void Allocator::answer_inverse(FrameworkId framework, AgentId agent, Time now,
                               std::optional<Duration> refuse) {
  State& state = *state_;
  state.advance_to(now);
  const Maintenance::Pair pair{state.agent_slot(agent), state.framework_slot(framework)};
  CHECK(state.maintenance.asked(pair));
  state.maintenance.take_back(pair);
  const Time until = state.candidates.grid_after(state.end_of_refusal(now, refuse));
  state.maintenance.refuse(pair, until);
  state.ask(pair, until);
}

}  // namespace meseta
