// The functions in this file handle the operator calls for weights and the whitelist, and send the
// replies to all operator calls.
//
// An operator uses a session that belongs to no agent and no framework, and does not have to
// subscribe. Each call is validated first. A rejected call changes nothing, and its error message
// begins with the name of the invalid field.
//
//     update_weights    Is stored. Takes effect and is answered when it is durable.
//     update_quotas     Works like update_weights (see quota_calls.hpp).
//     update_whitelist  Is not stored. Takes effect and is answered immediately.
//
// Other calls are in call_limits.hpp, maintenance.hpp, agent_calls.hpp and framework_removal.hpp.
//
// Replies are sent in the order in which calls are completed. If the session of a call has ended,
// the call is completed without a reply.
//
// New weights can change the order in which frameworks get offers. So if any framework is in a
// reweighted role or below it, all offers in the cluster are rescinded and made again immediately.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "engine/event/policy_calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const UpdateWeights& call, const Turn& turn);
void on(State& m, const UpdateWhitelist& call, const Turn& turn);
void on_durable(State& m, const WeightsUpdated& record, const Turn& turn);

// Sends the reply to an operator's call. An empty `error` means success.
void reply(const Turn& turn, SessionId session, std::uint64_t call, std::string_view error);
// Replies with the error `why` to an operator's call that arrived on the current event's session.
void refuse_call(State& m, std::uint64_t call, std::string_view why, const Turn& turn);

// Replies to an operator's call with an error that says that its principal is not authorized.
void deny_call(State& m, std::uint64_t call, std::string_view why, const Turn& turn);

// Stores the record for an operator's call, and replies to the call when the record is durable.
void persist_call(State& m, std::uint64_t call, Record record, const Turn& turn);
// Arranges for the reply to an operator's call to be sent when the most recently written record is
// durable.
void reply_when_stored(State& m, std::uint64_t call, const Turn& turn);
// Replies to the operator's call that waits for this ticket, if there is one. An empty `error`
// means success.
void answer_call(State& m, std::uint64_t ticket, const Turn& turn, std::string_view error = {});
// Registers an operator's call that waits for an agent's answer. Returns the ticket to pass to
// answer_call().
[[nodiscard]] std::uint64_t await_outcome(State& m, std::uint64_t call, const Turn& turn);
// Discards the pending operator calls of a session that has ended, so that no reply is sent for
// them.
void forget_calls(State& m, SessionId session);
// Closes each operator session that has a call waiting for a reply.
void hang_up(const State& m, const Turn& turn);

// Creates an allocator from `options`, with the weights and quotas that are stored in the registry.
[[nodiscard]] std::unique_ptr<Allocator> make_allocator(const AllocatorOptions& options,
                                                        const Registry& registry, Time now);

}  // namespace meseta::master
