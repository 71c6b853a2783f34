// compare_operations() reconciles the resources and operations that a reregistering agent reports
// with those that the master knows.
//
//     reported and known        The reported outcome is used.
//     reported, but unknown     The operation is added, because its framework may ask about it.
//     Pending, not reported     The operation was lost with the session. It is sent again, or
//                               dropped if the agent does not have the resources for it.
//
// The agent's reported total is authoritative, because the agent may have lost its latest changes.
// For the same reason, an operation that the agent reported as Recovering, and so as not yet
// durable, counts as Pending at its next registration.
#pragma once

#include <vector>

#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

struct ReportedOperations {
  Resources total;  // The agent's reported total, with the operations in `lost` already applied.
  std::vector<Slot> lost;  // The operations that must be sent to the agent again, in order.
};

[[nodiscard]] ReportedOperations compare_operations(State& m, Slot agent,
                                                    const RegisterAgent& message, const Turn& turn);

// Returns the agent's total resources from its registration. These are the resources in its
// AgentInfo if `message.total` is empty.
[[nodiscard]] const Resources& total_of(const RegisterAgent& message);

}  // namespace meseta::master
