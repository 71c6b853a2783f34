// Descendants are all processes that this one has started, directly or not. How are they found and
// ended without privileges?
//
// A subreaper becomes the parent of each orphan below it, so neither a double fork nor setsid()
// leads out. Only children and their groups are signaled: their ids are not reused before this
// process has waited for them.
#pragma once

#include <string>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta::harness {

// Makes this process a subreaper that gets SIGTERM when `parent` ends. It must have blocked that
// signal, and its session must hold no processes of others.
void adopt_orphans(int parent);
// Whether SIGTERM has come.
[[nodiscard]] bool is_asked_to_end();

// They must have been started by the main thread. `other`, unless it is 0, is added with its own.
[[nodiscard]] std::vector<int> descendants(int other = 0);

// Sends SIGTERM, and SIGKILL after `grace`, and waits for all. False: one cannot be ended, as it
// belongs to another user or hangs in the kernel.
bool end_descendants(Duration grace);

// `exited with status 3` or `was ended by signal 11 (Segmentation fault)`, for a status of wait(2).
[[nodiscard]] std::string exit_in_words(int status);

}  // namespace meseta::harness
