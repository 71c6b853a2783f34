// PROBE is a marker that records whether a rare branch was ever taken.
//
//     if (message.epoch < epoch_) {
//       PROBE("agent: stale epoch");
//       return;
//     }
//
// The probes that were hit show which branches a simulation with many seeds has covered. The linker
// collects all probes of a program, so the probes that were never hit are known too. A probe costs
// a single store to memory. Its flag is read only through probes(), so no decision and no digest
// depends on it.
//
// Use PROBE in plain functions in source files, not in templates, lambdas or headers. Each name
// must be unique, which tools/tidy checks. The part of the name before the colon names the
// component that takes the branch.
#pragma once

#include <span>

namespace meseta {

struct alignas(16) Probe {
  const char* name;
  bool hit;
};

// Returns all probes of this program, in no particular order.
std::span<Probe> probes();

void reset_probes();

}  // namespace meseta

#define PROBE(text)                                                                                \
  do {                                                                                             \
    __attribute__((section("meseta_probes"), used)) static constinit ::meseta::Probe meseta_probe{ \
        text, false};                                                                              \
    meseta_probe.hit = true;                                                                       \
  } while (false)
