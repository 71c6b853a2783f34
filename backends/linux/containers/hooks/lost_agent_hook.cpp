#include "backends/linux/containers/hooks/lost_agent_hook.hpp"

#include <variant>

namespace meseta {

void LostAgentHook::handled(const Handled& what, std::span<const Want> wants) {
  next_.handled(what, wants);
  if (hook_ == nullptr) return;
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Persist) continue;
    if (const auto* const lost = std::get_if<AgentUnreachable>(&*want.record)) notify(lost->agent);
    if (const auto* const gone = std::get_if<AgentGone>(&*want.record)) notify(gone->agent);
  }
}

void LostAgentHook::notify(AgentId agent) const {
  const auto* const known = master_.registry().agent(agent);
  const bool named = known != nullptr && known->info;
  static_cast<void>(hook_->agent_lost(
      {.id = to_string(agent), .hostname = named ? known->info->hostname.str() : ""}));
}

}  // namespace meseta
