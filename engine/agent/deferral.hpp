// Deferral is how operations and launches wait for persistent volumes.
//
// The master goes on as if an operation were done at once. But a CREATE waits until the data that
// were in its place are gone and its own are made, and all that builds on it must wait, too. Other
// requests pass them.
//
// A deferred request has changed nothing. If the session ends it is dropped, as if the network had
// lost it, and the master sends it again.
//
// All functions need State::volumes.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

// Sees each request of the master first. True: it is deferred, and must not be handled now.
[[nodiscard]] bool defer(State& a, const Turn& turn);
// Handles the requests that need not wait any more.
void resume_deferred(State& a, const Turn& turn);

}  // namespace meseta::agent
