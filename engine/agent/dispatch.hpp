// The functions in this file route each event of an agent to the function that handles it.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void dispatch(State& a, const Turn& turn);

// Handles a message from the leading master. While the agent waits for its id to become durable,
// the message is queued instead.
void dispatch_message(State& a, const Turn& turn);

}  // namespace meseta::agent
