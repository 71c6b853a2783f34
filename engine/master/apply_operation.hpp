// apply_operation() handles RESERVE, CREATE and the other operations on resources in an ACCEPT
// call.
//
// Later operations of the same call can use the result immediately. The master does not wait for
// the agent, because the agent receives operations and tasks in order. An invalid operation changes
// nothing, and the following operations are still applied.
#pragma once

#include <string_view>

#include "engine/master/bundle.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void apply_operation(State& m, Bundle& bundle, const Operation& operation, const Turn& turn);

// Rejects an operation. If the operation has an id, the framework gets an error status with the
// reason `why`.
void drop_operation(State& m, Slot framework, AgentId agent, const Operation& operation,
                    std::string_view why, const Turn& turn);

}  // namespace meseta::master
