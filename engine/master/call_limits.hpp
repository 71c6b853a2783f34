// admit() applies the rate limits to a framework's call. The call is served immediately, queued or
// dropped.
//
//     a call --admit()--> served
//                     --> queued --Alarm, take_call()--> served
//                     --> dropped: its framework gets an error, and the session is closed
//
// The CallLimiter makes these decisions. The functions in this file keep the queued calls, and set
// one alarm for the next call that is due. The limit applies to all calls of a subscribed
// framework. It does not apply to the first SUBSCRIBE of a session, so every framework can connect.
//
// The end of a session takes effect only after all earlier calls have been served. It needs neither
// a permit nor a place in the queue. Until then the framework is in the state Leaving: it keeps its
// offers, but gets no new offers or other messages. If it subscribes on another session in the
// meantime, its queued calls are dropped.
//
// Operators can change the limits while the master runs. The limits are stored in the registry.
#pragma once

#include <memory>
#include <optional>

#include "engine/event/policy_calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Applies the rate limit to the current event, which is a call from `framework`. Returns true if
// the call must be served immediately, and false if it was queued or dropped.
[[nodiscard]] bool admit(State& m, Slot framework, const Turn& turn);

// Removes and returns the next queued call that is due, or nullopt if no call is due.
[[nodiscard]] std::optional<HeldCall> take_call(State& m, Time now);

// Drops the queued calls of the framework.
void forget_calls(State& m, Slot framework);

void arm_calls(State& m, const Turn& turn);

void on(State& m, const UpdateRateLimits& call, const Turn& turn);
void on_durable(State& m, const RateLimitsUpdated& record, const Turn& turn);

// Creates a limiter with the rate limits from the registry, or with the limits from the master's
// options if the registry has none.
[[nodiscard]] std::unique_ptr<CallLimiter> make_limiter(const State& m, Time now);

}  // namespace meseta::master
