// ExecutorCall is a call of the executor API, translated for the engine. Events go the other way.
//
//     POST /api/v1/executor --body--> read_executor_call() --> the agent
//     the executor's stream <--event-- write_executor_event() <-- the agent
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "api/encoding.hpp"
#include "engine/base/result.hpp"
#include "engine/event/body.hpp"
#include "engine/event/executor_messages.hpp"

namespace meseta::api {

// A call without effect: the agent does not wait for heartbeats.
struct ExecutorHeartbeat {};

struct ExecutorCall {
  FrameworkId framework;
  Text executor;
  std::variant<ExecutorHeartbeat, SubscribeExecutor, ExecutorUpdate, MessageToFramework> content;
};

// Errors name the field. They are the body of the response with status 400.
[[nodiscard]] Result<ExecutorCall> read_executor_call(std::string_view body, Encoding encoding);

// Empty if the API has no event for the message. `container`: id of the executor's container.
[[nodiscard]] std::string write_executor_event(const Body& message, Encoding encoding,
                                               const std::string& container);

[[nodiscard]] std::string write_executor_heartbeat(Encoding encoding);

}  // namespace meseta::api
