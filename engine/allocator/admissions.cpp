#include "engine/allocator/admissions.hpp"

namespace meseta {

void Admissions::set_total(std::uint32_t agent, const Resources& total) {
  if (!any()) return;
  if (agents_.size() <= agent) agents_.resize(agent + 1);
  agents_[agent] = {.total = total.scalars()};
}

void Admissions::forget_agent(std::uint32_t agent) {
  if (agent >= agents_.size()) return;
  agents_[agent].evaluated.clear();
  agents_[agent].refused.clear();
}

bool Admissions::set_client(ClientSlot client, const Text& role, const Text& framework) {
  if (!any() || (known_.test(client) && clients_[client].framework == framework)) return false;
  drop_client(client);
  if (clients_.size() <= client) clients_.resize(client + 1);
  clients_[client] = {role, framework};
  known_.set(client);
  return true;
}

void Admissions::drop_client(ClientSlot client) {
  if (!known_.test(client)) return;
  known_.clear(client);
  for (Agent& agent : agents_) {
    agent.evaluated.clear(client);
    agent.refused.clear(client);
  }
}

const Bits& Admissions::refused(std::uint32_t slot, const AgentFacts& facts) {
  Agent& agent = agents_[slot];
  if (known_.within(agent.evaluated)) return agent.refused;
  known_.for_each([&](ClientSlot client) {
    if (agent.evaluated.test(client)) return;
    agent.evaluated.set(client);
    const auto& [role, framework] = clients_[client];
    if (!policy_->admits(role, framework, {facts, agent.total})) agent.refused.set(client);
  });
  // If the policy failed in the loop above, all clients are admitted.
  if (!any()) agent.refused.clear();
  return agent.refused;
}

}  // namespace meseta
