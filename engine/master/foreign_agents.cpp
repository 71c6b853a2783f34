#include "engine/master/foreign_agents.hpp"

#include "engine/base/probe.hpp"
#include "engine/event/messages.hpp"

namespace meseta::master {

std::string why_foreign(const State& m, const RegisterAgent& message) {
  if (!m.cluster.valid() || !message.agent.valid() || !message.info) return {};
  const ClusterId agent_cluster = message.cluster.valid() ? message.cluster : message.agent.cluster;
  if (agent_cluster.valid() && agent_cluster != m.cluster) {
    std::string why = "The agent belongs to cluster " + to_string(agent_cluster) +
                      ", and this master to cluster " + to_string(m.cluster);
    if (!m.registry.agents().empty() || !m.registry.frameworks().empty()) return why;
    why += ", whose registry is empty. If it replaces the master of " + to_string(agent_cluster) +
           ", start it with --cluster-id " + to_string(agent_cluster);
    return why;
  }
  const Slot slot = m.agents.find(message.agent);
  if (slot == kNoSlot) return {};
  // An agent of this cluster may move to another address and keep its id, if no agent with that id
  // is connected.
  if (agent_cluster.valid() && !m.agents[slot].session.valid()) return {};
  const AgentInfo& known = *m.agents[slot].info;
  const AgentInfo& info = *message.info;
  if (known.hostname == info.hostname && known.port == info.port) return {};
  return "The agent at " + info.hostname.str() + ":" + info.port.str() + " has the id " +
         to_string(message.agent) + ", which belongs to the agent at " + known.hostname.str() +
         ":" + known.port.str() + ". If it is a copy, start it with an empty folder";
}

void refuse_foreign(State& m, SessionId session, std::string_view reason, const Turn& turn) {
  PROBE("master: an agent of another cluster is refused");
  ++m.stats.refusals;
  turn.out.send(session, AgentRefused{Text(reason)});
  turn.out.close(session);
}

}  // namespace meseta::master
