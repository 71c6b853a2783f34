// compare_operations() is the function that compares the resources and operations reported by a
// registered agent with those that the master knows.
//
//     reported and known             the reported outcome is used
//     reported, but unknown          added, as its framework may ask for it
//     known as Pending, not reported lost with the session: sent again, or dropped if the agent no
//                                    longer has its resources
//
// The reported total counts, as the agent may have lost the latest changes.
// So an operation that it reported as Recovering, which is not durable yet, counts as Pending the
// next time.
#pragma once

#include <vector>

#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

struct ReportedOperations {
  Resources total;         // The agent's total, with the result of the lost operations.
  std::vector<Slot> lost;  // The operations to send again, in order.
};

[[nodiscard]] ReportedOperations compare_operations(State& m, Slot agent,
                                                    const RegisterAgent& message, const Turn& turn);

// The total in the message.
[[nodiscard]] const Resources& total_of(const RegisterAgent& message);

}  // namespace meseta::master
