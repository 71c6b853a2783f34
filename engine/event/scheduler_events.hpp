// Subscribed is one of the v1 scheduler events: messages from the master to a framework.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/event/info.hpp"

namespace meseta {

struct Subscribed {
  static constexpr const char* kName = "subscribed";
  FrameworkId framework;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
  }
};

// Tells a framework that its subscription or one of its calls was refused. The master then closes
// the session.
struct FrameworkError {
  static constexpr const char* kName = "framework_error";
  Text message;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("message", self.message);
  }
};

// Warns a framework that it makes calls faster than its rate limit allows, so that the master
// queues them. If the queue reaches `capacity`, the master drops the next call and disconnects the
// framework that made it.
struct CallsQueued {
  static constexpr const char* kName = "calls_queued";
  // The number of queued calls, from all frameworks that share the rate limit.
  std::uint32_t waiting = 0;
  std::uint32_t capacity = 0;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("waiting", self.waiting);
    v("capacity", self.capacity);
  }
};

// All offers that one allocation run has made to the framework.
struct Offers {
  static constexpr const char* kName = "offers";
  std::vector<Offer> offers;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
  }
};

struct Rescind {
  static constexpr const char* kName = "rescind";
  std::vector<OfferId> offers;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
  }
};

// Tells a framework that the agent and its executors are lost. The master has already sent a status
// update for each of the framework's tasks on the agent.
struct AgentFailure {
  static constexpr const char* kName = "agent_failure";
  AgentId agent;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
  }
};

// Tells a framework that one of its executors has ended, for any reason. The framework also gets a
// status update for each of the executor's tasks.
struct ExecutorFailure {
  static constexpr const char* kName = "executor_failure";
  AgentId agent;
  Text executor;
  // The exit status in the format of waitpid. Absent if it is unknown.
  std::optional<std::int32_t> status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    v("executor", self.executor);
    v("status", self.status);
  }
};

}  // namespace meseta
