// The functions in this file make operations and launches wait until persistent volumes are ready.
//
// The master assumes that an operation takes effect immediately. On the agent, however, a CREATE
// must wait until the data of an old volume in the same location has been removed and the new
// volume has been created. Every request that depends on the CREATE must wait too. Unrelated
// requests overtake the waiting ones.
//
// A deferred request has not changed any state. If the session ends, the request is dropped as if
// the network had lost it, and the master sends it again.
//
// All functions require that State::volumes is not null.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

// Must be called for each request from the master before the request is handled. Returns true if
// this function has taken over the request, in which case the caller must not handle it.
[[nodiscard]] bool defer(State& a, const Turn& turn);
// Handles the deferred requests that do not have to wait any longer.
void resume_deferred(State& a, const Turn& turn);

}  // namespace meseta::agent
