// These functions decide how an agent gets the image of a version, and what it falls back to if the
// pull fails:
//
//     Digest --> Tag --> the agent's own image
//
// A version falls back from its digest to its tag only if the image name includes no registry, and
// no instance has run with the digest yet. In that case the agents may resolve the name in a
// different registry than the command did. Each fallback produces a warning.
#pragma once

#include <string>

#include "services/reconcile/end_cause.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Decides, before the instance is launched, which digest it runs and whether its agent must pull
// the image.
void choose_pull(const Service& service, const Version& version, Instance& instance);
// Records that the instance's program has started, which shows that its agent has the image.
void note_pulled(Service& service, const Instance& instance);
// Handles an instance whose container could not be created. Returns true if the next launch will
// get the image in another way, in which case this launch does not count as a failure.
[[nodiscard]] bool try_pull_fallback(Service& service, const Instance& ended,
                                     const EndCause& cause);

}  // namespace meseta::services
