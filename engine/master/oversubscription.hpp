// on(AgentTotal) handles an agent's report that its revocable resources have changed.
//
// With oversubscription, an agent offers resources that its tasks do not use as revocable
// resources, and can take them back at any time. When the agent reports a change, all offers that
// contain its revocable resources are rescinded, because these resources may have disappeared. The
// agent itself kills the tasks that use resources that it takes back.
//
// The new total may differ from the master's total only in revocable resources, and in the effects
// of operations that are still in flight to the agent. The master rejects any other total, an
// invalid total, and a total above kQuantityMax.
#pragma once

#include "engine/event/operation_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const AgentTotal& message, Slot agent, const Turn& turn);

}  // namespace meseta::master
