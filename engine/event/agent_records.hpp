// AgentAdmitted is one of the registry's records about agents. See records.hpp.
#pragma once

#include "engine/event/drain_terms.hpp"
#include "engine/event/info.hpp"

namespace meseta {

struct AgentAdmitted {
  AgentId agent;
  Ref<AgentInfo> info;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    v("info", self.info);
  }
};

struct AgentUnreachable {
  AgentId agent;
  Time since;
  // True if the master told the agent to shut down, so that the agent's tasks count as gone.
  bool shut_down = false;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    v("since", self.since);
    visit_since(6, v, "shut_down", self.shut_down);
  }
};

struct AgentReachable {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// Records that the agent is not offered until it is reactivated.
struct AgentDeactivated {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// Records that the agent is offered again, and that any drain of the agent has ended.
struct AgentReactivated {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// Records that the agent is being drained, which kills its tasks. Afterwards the agent stays
// deactivated, or is marked gone if `terms` asks for that.
struct AgentDraining {
  AgentId agent;
  DrainTerms terms;
  // The time of the operator's DrainAgent call. 0 if no framework had a `drain_delay` at that time.
  Time since = {};
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    v("terms", self.terms);
    visit_since(12, v, "since", self.since);
  }
};

// Records that the drain has finished, because the agent has no tasks left.
struct AgentDrained {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// Records that an operator has marked the agent gone. The agent may not register again.
struct AgentGone {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// Removes the agent from the registry, because it has unregistered or because it is the oldest of
// too many unreachable agents.
struct AgentForgotten {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

}  // namespace meseta
