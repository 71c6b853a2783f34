// MasterCall is a call of the master's operator API, translated for the engine.
//
// The older endpoints, such as POST /reserve, are other ways to write some of these calls. For the
// calls that agents have, too, see daemon_call.hpp.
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

// A call whose answer grows with the cluster.
enum class StateQuery : std::uint8_t {
  State,
  Agents,
  Frameworks,
  Executors,
  Operations,
  Tasks,
  Subscribe
};
// Any other call that changes nothing.
enum class PolicyQuery : std::uint8_t {
  Roles,
  Weights,
  Quota,
  Master,
  MaintenanceStatus,
  MaintenanceSchedule
};

// Each field is true if a change leaves that setting of a quota as it is.
struct KeptQuota {
  bool guarantees = true;
  bool limits = true;
  bool lend = true;
  bool priority = true;
  bool priority_max = true;
};

struct MasterChange {
  // Without its number and its principal.
  std::variant<UpdateWeights, UpdateQuotas, UpdateRateLimits, UpdateWhitelist, OperateOnAgent,
               UpdateMaintenance, StartMaintenance, StopMaintenance, DrainAgent, DeactivateAgent,
               ReactivateAgent, MarkAgentGone, TeardownFramework, KillFrameworkTask>
      message;
  std::string id;  // Of its agent or framework, as the client wrote it.
  // Of SET_QUOTA and REMOVE_QUOTA: whether the role must have a quota before.
  std::optional<bool> has_quota;
  std::optional<KeptQuota> kept_quota = {};  // Absent unless the call changes a part of one quota.
};

struct UnknownCall {
  std::string type;
};

using MasterCall = std::variant<UnknownCall, StateQuery, PolicyQuery, MasterChange>;

// Errors name the field.
[[nodiscard]] Result<MasterCall> read_master_call(std::string_view body, Encoding encoding);

// The call of an older endpoint.
struct EndpointCall {
  std::string_view type;  // As in the API, such as `RESERVE_RESOURCES`.
  std::string id;         // The agent, framework or role, if the call has one.
  std::string json;       // The list or object that the endpoint takes, if any.
  std::string source;     // Of RESERVE_RESOURCES: a list, or empty.
};
[[nodiscard]] Result<MasterChange> read_endpoint_call(const EndpointCall& from);

}  // namespace meseta::api
