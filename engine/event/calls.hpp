// Subscribe is one of the v1 scheduler calls, which frameworks make to the master.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "engine/event/info.hpp"
#include "engine/event/operation.hpp"

namespace meseta {

// The first call that a framework makes on a session. Without a framework id, the call registers a
// new framework. With an id, the existing framework fails over to this session.
struct Subscribe {
  static constexpr const char* kName = "subscribe";
  FrameworkId framework;
  Ref<FrameworkInfo> info;
  std::vector<Text> suppressed_roles;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("info", self.info);
    v("suppressed_roles", self.suppressed_roles);
  }
};

// Accepts offers and applies the operations, in order, to their combined resources. The offers must
// be from one agent and for one role. The remaining resources are declined with the filter duration
// `refuse`. Without operations, the call is the same as a Decline.
struct Accept {
  static constexpr const char* kName = "accept";
  std::vector<OfferId> offers;
  std::vector<Operation> operations;
  // How long the unused resources are not offered to the framework again. The default is 5 s, and
  // the maximum 365 days. 0 means only until the next allocation interval.
  std::optional<Duration> refuse;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
    v("operations", self.operations);
    v("refuse", self.refuse);
  }
};

// Returns a call that launches these tasks on the offers.
inline Accept launch_on(std::vector<OfferId> offers, std::vector<Ref<TaskInfo>> tasks,
                        std::optional<Duration> refuse = {}) {
  Accept call{.offers = std::move(offers), .operations = {}, .refuse = refuse};
  call.operations.push_back({.content = Operation::Launch{std::move(tasks)}});
  return call;
}

struct Decline {
  static constexpr const char* kName = "decline";
  std::vector<OfferId> offers;
  // How long the resources are not offered to the framework again. See Accept::refuse.
  std::optional<Duration> refuse;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
    v("refuse", self.refuse);
  }
};

// Stops offers for these roles, or for all roles if empty, until the framework revives them.
struct Suppress {
  static constexpr const char* kName = "suppress";
  std::vector<Text> roles;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("roles", self.roles);
  }
};

// Resumes offers for these roles, or for all roles if the list is empty. It removes the roles'
// filters and suppression, and triggers an allocation run.
struct Revive {
  static constexpr const char* kName = "revive";
  std::vector<Text> roles;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("roles", self.roles);
  }
};

// Replaces the framework's demand in one role. The demand lasts until the framework's session ends.
struct RequestOffers {
  static constexpr const char* kName = "request";
  RoleDemand demand;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("demand", self.demand);
  }
};

struct Kill {
  static constexpr const char* kName = "kill";
  Text task;
  AgentId agent;  // The task's agent, or an invalid id if the framework does not name the agent.
  std::optional<Duration> grace;  // If set, replaces the task's own grace period.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("task", self.task);
    v("agent", self.agent);
    visit_since(5, v, "grace", self.grace);
  }
};

// Asks for the state of these tasks, or of all known tasks of the framework if the list is empty.
struct Reconcile {
  static constexpr const char* kName = "reconcile";
  struct Claim {
    Text task;
    AgentId agent;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("task", self.task);
      v("agent", self.agent);
    }
  };
  std::vector<Claim> tasks;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
  }
};

// Rescinds the framework's offers, and stops new offers until the framework subscribes again. The
// framework keeps its session and its tasks. Only the v0 protocol has this call.
struct DeactivateFramework {
  static constexpr const char* kName = "deactivate_framework";
  template <class Self, class V>
  static void visit_fields(Self&, V&&) {}
};

// Removes the framework. Its tasks are killed, and its id cannot be used again.
struct Teardown {
  static constexpr const char* kName = "teardown";
  template <class Self, class V>
  static void visit_fields(Self&, V&&) {}
};

}  // namespace meseta
