// Confinement is what keeps a mistake of meseta-archive or of a library inside of the folder.
//
// It is defence in depth: nothing relies on it, and steps that lack the rights are left out.
#pragma once

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

// The folder in a mount of its own, in which no device can be opened. A task could put one in the
// place of a file that is about to be read.
[[nodiscard]] Descriptor without_devices(Descriptor folder);

// Makes the folder the root, and keeps only the capabilities that concern its files. A move also
// needs those for the attributes `security.` and `trusted.`.
void confine_to(int folder, bool is_move);

// An archive can ask a decompressor for any amount.
void limit_memory();

}  // namespace meseta
