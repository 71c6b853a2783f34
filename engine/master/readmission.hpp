// readmit_frameworks() restores frameworks that are missing from the master's registry, from the
// reports of reregistering agents.
//
//     RegisterAgent with tasks --> unknown frameworks: persist --Stored--> Disconnected
//                                  then the agent:     persist --Stored--> complete_registration()
//
// The registry may have been restored from an old backup, or may be new. So an agent's tasks are
// killed only if their framework is known to have been removed. A readmitted framework must
// resubscribe within its failover timeout.
#pragma once

#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Returns true if the agent reports a task or an executor of a framework that is not durable in the
// registry. Such frameworks must be stored before the agent is registered.
[[nodiscard]] bool lacks_frameworks(const State& m, const RegisterAgent& message);

// Adds the unknown frameworks that an agent reports, and stores them in the registry. An agent of
// an earlier release sends no FrameworkInfo, which is then guessed from the tasks.
void readmit_frameworks(State& m, const RegisterAgent& message, const Turn& turn);

// Returns true if `info` is a placeholder that the master guessed from a framework's tasks. The
// framework's next subscription replaces it completely.
[[nodiscard]] bool is_guessed(const FrameworkInfo& info);

}  // namespace meseta::master
