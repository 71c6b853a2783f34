// A device filter is a BPF program that tells a cgroup of version 2 which devices can be used.
//
// Part of meseta-init: standard library only. False: see errno.
#pragma once

#include <string>

namespace meseta {

[[nodiscard]] bool filter_devices(const std::string& cgroup, const std::string& program);
// Exchanges the cgroup's filter in one step.
[[nodiscard]] bool replace_device_filter(const std::string& cgroup, const std::string& program);

}  // namespace meseta
