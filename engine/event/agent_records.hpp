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
  bool shut_down = false;  // The master told it to shut down, so its tasks count as gone.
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

// The agent is not offered until it is reactivated.
struct AgentDeactivated {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// The agent is offered again, and no longer drained.
struct AgentReactivated {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// The tasks of the agent are killed. Then it stays deactivated or is marked gone.
struct AgentDraining {
  AgentId agent;
  DrainTerms terms;
  Time since = {};  // Of the call. 0 if no framework had a delay for drains.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    v("terms", self.terms);
    visit_since(12, v, "since", self.since);
  }
};

// The draining agent has no tasks left.
struct AgentDrained {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// An operator marked the agent gone. It may not register again.
struct AgentGone {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// The agent unregistered, or it is the oldest of too many unreachable agents.
struct AgentForgotten {
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

}  // namespace meseta
