// DeactivateAgent is one of the operator calls about a single agent. See operator_calls.hpp.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/event/drain_terms.hpp"

namespace meseta {

// An operator call that stops offers of the agent until the agent is reactivated. The agent's tasks
// keep running.
struct DeactivateAgent {
  static constexpr const char* kName = "deactivate_agent";
  std::uint64_t call = 0;
  AgentId agent;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("agent", self.agent);
    v("principal", self.principal);
  }
};

// An operator call that resumes offers of the agent. It also ends a drain of the agent.
struct ReactivateAgent {
  static constexpr const char* kName = "reactivate_agent";
  std::uint64_t call = 0;
  AgentId agent;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("agent", self.agent);
    v("principal", self.principal);
  }
};

// An operator call that deactivates the agent and kills its tasks.
struct DrainAgent {
  static constexpr const char* kName = "drain_agent";
  std::uint64_t call = 0;
  AgentId agent;
  DrainTerms terms;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("agent", self.agent);
    v("terms", self.terms);
    v("principal", self.principal);
  }
};

// An operator call that removes the agent and forbids it to register again. This cannot be undone.
struct MarkAgentGone {
  static constexpr const char* kName = "mark_agent_gone";
  std::uint64_t call = 0;
  AgentId agent;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("agent", self.agent);
    v("principal", self.principal);
  }
};

}  // namespace meseta
