// why_foreign() checks that an agent belongs to this master's cluster.
//
// An agent learns its cluster's id when it first registers. An agent of an earlier release does not
// know its cluster, and the same agent id can exist in several clusters. So such an agent must have
// the hostname and port that this master has on record. The same check applies while an agent with
// this id is connected, because the newcomer may be a copy of that agent.
#pragma once

#include <string>
#include <string_view>

#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Returns why the agent does not belong to this cluster, or an empty string if the agent belongs
// here or is new.
[[nodiscard]] std::string why_foreign(const State& m, const RegisterAgent& message);

// Refuses an agent that does not belong to this cluster and closes its session. The agent keeps its
// id and its tasks, and retries.
void refuse_foreign(State& m, SessionId session, std::string_view reason, const Turn& turn);

}  // namespace meseta::master
