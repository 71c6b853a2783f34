// A device filter is a BPF program that decides which devices the processes of a version 2 cgroup
// may use.
//
// This file is part of meseta-init, so it uses only the standard library. Its functions return
// false on failure and set errno.
#pragma once

#include <string>

namespace meseta {

[[nodiscard]] bool filter_devices(const std::string& cgroup, const std::string& program);
// Atomically replaces the device filter of `cgroup` by `program`. Returns false on failure and sets
// errno.
[[nodiscard]] bool replace_device_filter(const std::string& cgroup, const std::string& program);

}  // namespace meseta
