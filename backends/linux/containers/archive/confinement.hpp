// These functions confine meseta-archive to its folder, so that a bug in the program or in a
// library cannot affect other files.
//
// This is defence in depth. Nothing relies on it, and a step is skipped if the process lacks the
// privileges for it.
#pragma once

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

// Returns a descriptor for `folder` in a separate read-only mount in which devices cannot be
// opened, or `folder` itself if that fails. A running task could replace a file with a device just
// before the file is read.
[[nodiscard]] Descriptor without_devices(Descriptor folder);

// Makes `folder` the root directory, and drops all capabilities except those needed to manage its
// files. With `is_move`, it also keeps the capabilities for the extended attributes `security.*`
// and `trusted.*`.
void confine_to(int folder, bool is_move);

// Limits the memory of the process to 2 GiB, because an archive can make a decompressor allocate
// any amount.
void limit_memory();

}  // namespace meseta
