// The functions in this file validate messages from frameworks and agents.
//
// Each function returns the first error that it finds, as a message for the sender that includes
// the invalid value.
#pragma once

#include "engine/base/result.hpp"
#include "engine/event/calls.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

[[nodiscard]] Result<void> validate_agent(const RegisterAgent& message);

[[nodiscard]] Result<void> validate_subscription(const Subscribe& call,
                                                 const MasterOptions& options);

// Checks that the offers of an ACCEPT call are distinct and outstanding, belong to the framework,
// and all have the same role and agent. It changes nothing in the state except the offers' `mark`.
[[nodiscard]] Result<void> validate_accept(State& m, Slot framework, const Accept& call);

// Checks that an operation's id is well-formed and not in use, and that the framework does not have
// too many unacknowledged operations.
[[nodiscard]] Result<void> validate_operation_id(const State& m, Slot framework, const Text& id);

// Validates all fields of a task except its resources and its executor.
[[nodiscard]] Result<void> validate_task(const State& m, Slot framework, Slot agent,
                                         const Text& role, const TaskInfo& task);

// Validates an executor's id and resources. An executor must not have gpus, because only tasks can
// use them.
[[nodiscard]] Result<void> validate_executor(const MasterOptions& options,
                                             const ExecutorInfo& executor);

// Validates a task's resources. Tasks that point to the same Resources object need to be checked
// only once.
[[nodiscard]] Result<void> validate_taken(const Ref<Resources>& resources);

}  // namespace meseta::master
