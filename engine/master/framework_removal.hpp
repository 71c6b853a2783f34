// remove_framework() removes a framework after a teardown, or when its failover timeout expires.
//
//     removed --> no offers, no calls
//             --FrameworkRemoved is durable--> agents kill its tasks, its record is deleted
//
// The master deletes the framework's tasks without sending status updates. It offers their
// resources again immediately, although the tasks may still be running. An agent refuses new tasks
// that do not fit yet.
#pragma once

#include "engine/event/calls.hpp"
#include "engine/event/operator_calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const Teardown& call, Slot framework, const Turn& turn);

// Handles an operator's request to tear down a framework. The reply is sent when the removal is
// durable.
void on(State& m, const TeardownFramework& call, const Turn& turn);

void remove_framework(State& m, Slot framework, const Turn& turn);

// Removes a framework whose failover timeout has expired.
void framework_overdue(State& m, FrameworkId id, const Turn& turn);

void on_durable(State& m, const FrameworkRemoved& record, const Turn& turn);

}  // namespace meseta::master
