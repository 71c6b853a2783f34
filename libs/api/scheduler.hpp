// SchedulerCall is a call of the scheduler API, translated for the engine. This file also
// translates the engine's messages into scheduler events.
//
//     POST /api/v1/scheduler --body--> read_scheduler_call() --> the master
//     the framework's stream <--events-- write_scheduler_events() <-- the master
//
// No other part of the daemons depends on the format of these messages.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "api/encoding.hpp"
#include "api/foreign_agent_ids.hpp"
#include "api/task_defaults.hpp"
#include "engine/base/result.hpp"
#include "engine/event/body.hpp"
#include "engine/event/declared_services.hpp"
#include "engine/event/executor_messages.hpp"
#include "engine/event/maintenance_messages.hpp"
#include "engine/event/operation_messages.hpp"

namespace meseta::api {

// The format in which events are written for one framework. All fields except `encoding` are
// derived from the framework's capabilities.
struct EventFormat {
  Encoding encoding = Encoding::Json;
  // If true, offers and resources name the role that they are allocated to.
  bool multi_role = false;
  bool refined = false;  // If true, a resource lists all its reservations, not only the last.
  bool supports_killing = false;  // True if the framework understands TASK_KILLING.
};

// A call that the master accepts but ignores.
struct NoEffect {};

struct SchedulerCall {
  // Invalid if the call has no framework id, or an id that no master can have assigned.
  FrameworkId framework;
  bool has_framework = false;  // True if the call has a framework id.
  // True for UPDATE_FRAMEWORK. `content` is then a Subscribe that changes a framework that is
  // already subscribed.
  bool is_update = false;
  std::variant<NoEffect, Subscribe, Teardown, Accept, Decline, AcceptInverse, DeclineInverse,
               Revive, Suppress, Kill, Ack, OperationAck, Reconcile, ReconcileOperations,
               ShutdownExecutor, MessageToExecutor, RequestOffers, DeclareServices>
      content;
  // For a Subscribe, the format of the framework's events. Its `encoding` is not set, because that
  // comes from the HTTP header `Accept`.
  EventFormat format;
  // For an Accept, the statuses of the operations that were rejected as invalid.
  std::vector<OperationStatus> refused;
  // The original texts of the agent ids that `content` has placeholders for. See ForeignAgentIds.
  std::vector<std::string> foreign_agents;
};

using DefaultsOf = std::function<TaskDefaults(FrameworkId)>;

// Parses and validates a scheduler call. An error message names the invalid field, and is meant to
// be the body of a 400 response.
[[nodiscard]] Result<SchedulerCall> read_scheduler_call(std::string_view body, Encoding encoding,
                                                        const DefaultsOf& defaults_of);

// Returns true if `body` is a SUBSCRIBE call that read_scheduler_call() refuses because of the
// framework's roles, offer filters or failover timeout. The API reports such an error in an ERROR
// event, not with status 400.
[[nodiscard]] bool is_refused_subscription(std::string_view body, Encoding encoding);

// The identity and address of a master, as it reports them to frameworks.
struct MasterAddress {
  std::string id;
  std::string hostname;
  std::uint32_t ip = 0;  // The IPv4 address, in network byte order.
  std::uint16_t port = 0;
  std::string domain;  // The fault domain as `region/zone`. Empty if it is unknown.
  // The process name in the master's libprocess pid, as in `master@HOST:PORT`.
  std::string process = "master";
};

// The information about an agent that an offer contains in addition to the AgentInfo.
struct OfferedAgent {
  // The agent's number among the agents of its process, as in `slave(1)`.
  std::uint32_t number = 1;
  std::vector<Text> executors;  // The framework's executors on the agent.
};
using DescribeAgent = std::function<OfferedAgent(FrameworkId, AgentId)>;

// The default interval between heartbeats. It is also the longest interval that clients must
// expect.
inline constexpr Duration kHeartbeatInterval = seconds(15);

// The framework for which events are written, and the context that is needed to write them.
struct Subscriber {
  FrameworkId framework;
  // Provides the framework's id text if the framework has chosen its own id. Otherwise this may be
  // null.
  Ref<FrameworkInfo> info = nullptr;
  EventFormat format;
  const MasterAddress* master = nullptr;
  // Provides the OfferedAgent for each offer. If null, a default OfferedAgent is used.
  const DescribeAgent* describe = nullptr;
  Duration heartbeat_interval = kHeartbeatInterval;
  // Maps placeholder agent ids back to their texts. Null if the framework has used no foreign agent
  // id.
  const ForeignAgentIds* foreign_agents = nullptr;
};

// Returns the encoded events for `message`, one string per event. The list is empty if the API has
// no event for the message.
[[nodiscard]] std::vector<std::string> write_scheduler_events(const Body& message,
                                                              const Subscriber& subscriber);
[[nodiscard]] std::string write_heartbeat(Encoding encoding);
[[nodiscard]] std::string write_error(const std::string& message, Encoding encoding);

}  // namespace meseta::api
