// SchedulerCall is a call of the scheduler API, translated for the engine. Events go the other way.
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

// How events are written for a framework. All but the encoding follows from its capabilities.
struct EventFormat {
  Encoding encoding = Encoding::Json;
  bool multi_role = false;  // Offers and resources name the role they are allocated to.
  bool refined = false;     // Resources have all their reservations, not only the last one.
  bool killing = false;     // The framework understands TASK_KILLING.
};

// A call that is accepted without effect.
struct NoEffect {};

struct SchedulerCall {
  FrameworkId framework;  // Invalid if the call has no framework id, or one that no master gave.
  bool has_framework = false;  // The call has a framework id.
  bool is_update = false;      // The Subscribe changes a framework that has a stream.
  std::variant<NoEffect, Subscribe, Teardown, Accept, Decline, AcceptInverse, DeclineInverse,
               Revive, Suppress, Kill, Ack, OperationAck, Reconcile, ReconcileOperations,
               ShutdownExecutor, MessageToExecutor, RequestOffers, DeclareServices>
      content;
  EventFormat format;  // Of a Subscribe. The encoding is not set: it follows from `Accept`.
  std::vector<OperationStatus> refused;     // Of an Accept: its invalid operations.
  std::vector<std::string> foreign_agents;  // The texts of the stand-ins in `content`.
};

using DefaultsOf = std::function<TaskDefaults(FrameworkId)>;

// Errors name the field. They are the body of the response with status 400.
[[nodiscard]] Result<SchedulerCall> read_scheduler_call(std::string_view body, Encoding encoding,
                                                        const DefaultsOf& defaults_of);

// Whether read_scheduler_call() refuses a SUBSCRIBE for the roles, the offer filters or the
// failover timeout of its framework. The API tells that error in an ERROR event, not with status
// 400.
[[nodiscard]] bool is_refused_subscription(std::string_view body, Encoding encoding);

// The master, as it describes itself to frameworks.
struct MasterAddress {
  std::string id;
  std::string hostname;
  std::uint32_t ip = 0;  // IPv4, in network byte order.
  std::uint16_t port = 0;
  std::string domain;              // `region/zone`. Empty if unknown.
  std::string process = "master";  // The name in its pid.
};

// What an offer says of its agent besides the agent's description.
struct OfferedAgent {
  std::uint32_t number = 1;     // Among the agents of its process, as in `slave(1)`.
  std::vector<Text> executors;  // The framework's executors on the agent.
};
using DescribeAgent = std::function<OfferedAgent(FrameworkId, AgentId)>;

// The default, and the longest that clients must expect.
inline constexpr Duration kHeartbeatInterval = seconds(15);

// The framework that gets the events.
struct Subscriber {
  FrameworkId framework;
  Ref<FrameworkInfo> info = nullptr;  // Null if the framework did not choose its id.
  EventFormat format;
  const MasterAddress* master = nullptr;
  const DescribeAgent* describe = nullptr;  // Null: each agent is the default one.
  Duration heartbeat_interval = kHeartbeatInterval;
  const ForeignAgentIds* foreign_agents = nullptr;  // Null: it has named none.
};

// One text for each event. Empty if the API has no event for the message.
[[nodiscard]] std::vector<std::string> write_scheduler_events(const Body& message,
                                                              const Subscriber& subscriber);
[[nodiscard]] std::string write_heartbeat(Encoding encoding);
[[nodiscard]] std::string write_error(const std::string& message, Encoding encoding);

}  // namespace meseta::api
