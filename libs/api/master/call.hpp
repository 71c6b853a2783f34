// MasterCall is a call of the master's operator API, translated for the engine.
//
// The older endpoints, such as POST /reserve, are alternative forms of some of these calls. The
// calls that agents also serve are in daemon_call.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "api/encoding.hpp"
#include "engine/base/result.hpp"
#include "engine/event/agent_calls.hpp"
#include "engine/event/operator_calls.hpp"
#include "engine/event/policy_calls.hpp"

namespace meseta::api {

// A read-only call whose response grows with the size of the cluster.
enum class StateQuery : std::uint8_t {
  State,
  Agents,
  Frameworks,
  Executors,
  Operations,
  Tasks,
  Subscribe
};
// A read-only call whose response is about roles, quotas, maintenance or the master itself.
enum class PolicyQuery : std::uint8_t {
  Roles,
  Weights,
  Quota,
  Master,
  MaintenanceStatus,
  MaintenanceSchedule
};

// Selects the settings of a quota that a partial update keeps. Each field is true if that setting
// stays unchanged.
struct KeptQuota {
  bool guarantees = true;
  bool limits = true;
  bool lend = true;
  bool priority = true;
  bool priority_max = true;
};

struct MasterChange {
  // The message for the engine. Its request number and its principal are not filled in yet.
  std::variant<UpdateWeights, UpdateQuotas, UpdateRateLimits, UpdateWhitelist, OperateOnAgent,
               UpdateMaintenance, StartMaintenance, StopMaintenance, DrainAgent, DeactivateAgent,
               ReactivateAgent, MarkAgentGone, TeardownFramework, KillFrameworkTask>
      message;
  // The id of the agent or framework that the call refers to, exactly as the client wrote it.
  std::string id;
  // Whether the role must already have a quota: false for SET_QUOTA and true for REMOVE_QUOTA.
  // Empty for other calls.
  std::optional<bool> has_quota;
  // The quota settings that stay unchanged. Set only if the call changes a part of one quota.
  std::optional<KeptQuota> kept_quota = {};
};

struct UnknownCall {
  std::string type;
};

using MasterCall = std::variant<UnknownCall, StateQuery, PolicyQuery, MasterChange>;

// Parses and validates a call of the master's operator API. An error message names the invalid
// field.
[[nodiscard]] Result<MasterCall> read_master_call(std::string_view body, Encoding encoding);

// A request to one of the older endpoints, such as POST /reserve.
struct EndpointCall {
  // The name of the equivalent operator API call, such as `RESERVE_RESOURCES`.
  std::string_view type;
  // The agent id, framework id or role that the request refers to. Empty if there is none.
  std::string id;
  // The JSON array or object with the request's arguments. Empty if the endpoint takes none.
  std::string json;
  // For RESERVE_RESOURCES, the source resources as a JSON array. Empty if they are not given.
  std::string source;
};
[[nodiscard]] Result<MasterChange> read_endpoint_call(const EndpointCall& from);

}  // namespace meseta::api
