// ExecutorCall is a call of the executor API, translated for the engine. This file also translates
// the engine's messages into executor events.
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

// The HEARTBEAT call. It has no effect, because the agent does not expect heartbeats from
// executors.
struct ExecutorHeartbeat {};

struct ExecutorCall {
  FrameworkId framework;
  Text executor;
  std::variant<ExecutorHeartbeat, SubscribeExecutor, ExecutorUpdate, MessageToFramework> content;
};

// Parses and validates an executor call. An error message names the invalid field, and is meant to
// be the body of a 400 response.
[[nodiscard]] Result<ExecutorCall> read_executor_call(std::string_view body, Encoding encoding);

// Returns the executor event for `message`, or an empty string if the API has no such event.
// `container` is the id of the executor's container.
[[nodiscard]] std::string write_executor_event(const Body& message, Encoding encoding,
                                               const std::string& container);

[[nodiscard]] std::string write_executor_heartbeat(Encoding encoding);

}  // namespace meseta::api
