// The functions in this file check whether the principal of a call is allowed to make that call.
//
// A framework needs permission for each of its roles when it subscribes, and for the user of each
// task. An operator's call is authorized before it is validated, so that an error reveals nothing
// to an unauthorized caller. Every operator call must have an overload of authorize(), or the code
// does not compile.
//
// Two of these calls have no action in Mesos. Updating the whitelist deactivates some agents and
// reactivates others, so it needs both of these permissions. Updating the rate limits needs
// permission to update the quotas of all roles.
#pragma once

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/event/info.hpp"
#include "engine/event/operator_calls.hpp"
#include "engine/event/policy_calls.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

[[nodiscard]] Subject subject_of(const Text& principal);

[[nodiscard]] Result<void> authorize_roles(const State& m, const FrameworkInfo& info);

// Returns the executor's user, or the framework's user if the executor specifies none.
[[nodiscard]] const Text& user_of(const FrameworkInfo& framework, const ExecutorInfo& executor);
// Returns the user that the task runs as: the task's own user if it has one, otherwise its
// executor's user, otherwise the framework's user.
[[nodiscard]] const Text& user_of(const FrameworkInfo& framework, const TaskInfo& task);

// Checks that the framework may run tasks as the task's user and as the user of `executor`.
// `executor` is the executor of the task or of its group, or null if there is none.
[[nodiscard]] Result<void> authorize_launch(State& m, Slot framework, const TaskInfo& task,
                                            const Ref<ExecutorInfo>& executor);

[[nodiscard]] bool may_register(const State& m, const RegisterAgent& message);

[[nodiscard]] Result<void> authorize(const State& m, const UpdateWeights& call);
[[nodiscard]] Result<void> authorize(const State& m, const UpdateQuotas& call);
[[nodiscard]] Result<void> authorize(const State& m, const UpdateRateLimits& call);
[[nodiscard]] Result<void> authorize(const State& m, const UpdateWhitelist& call);
[[nodiscard]] Result<void> authorize(const State& m, const UpdateMaintenance& call);
[[nodiscard]] Result<void> authorize(const State& m, const StartMaintenance& call);
[[nodiscard]] Result<void> authorize(const State& m, const StopMaintenance& call);
[[nodiscard]] Result<void> authorize(const State& m, const TeardownFramework& call);
// Killing a framework's task requires the permission to tear down that framework.
[[nodiscard]] Result<void> authorize(const State& m, const KillFrameworkTask& call);
[[nodiscard]] Result<void> authorize(const State& m, const OperateOnAgent& call);
[[nodiscard]] Result<void> authorize(const State& m, const DeactivateAgent& call);
[[nodiscard]] Result<void> authorize(const State& m, const ReactivateAgent& call);
[[nodiscard]] Result<void> authorize(const State& m, const DrainAgent& call);
[[nodiscard]] Result<void> authorize(const State& m, const MarkAgentGone& call);

}  // namespace meseta::master
