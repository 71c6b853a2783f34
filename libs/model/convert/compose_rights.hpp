// The rights of a Compose service are what its container may do and use: capabilities, limits on
// processors and processes, devices, GPUs, folders in memory and settings of the kernel.
#pragma once

#include "model/convert/compose_values.hpp"

namespace meseta::convert {

void convert_compose_rights(const ForeignValue& service, ServiceDraft& to, const NewerKeys& newer);

// `from` is an item of `volumes` with the type `tmpfs`.
void convert_compose_tmpfs_mount(const ForeignValue& from, ServiceDraft& to);

}  // namespace meseta::convert
