// These functions convert the Compose keys that say what a container may do and use: capabilities,
// limits on CPUs and processes, devices, GPUs, tmpfs mounts and sysctls.
#pragma once

#include "model/convert/compose_values.hpp"

namespace meseta::convert {

void convert_compose_rights(const ForeignValue& service, ServiceDraft& to, const NewerKeys& newer);

// Converts an item of `volumes` that has the type `tmpfs`.
void convert_compose_tmpfs_mount(const ForeignValue& from, ServiceDraft& to);

}  // namespace meseta::convert
