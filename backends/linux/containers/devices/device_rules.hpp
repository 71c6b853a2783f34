// Device rules become settings of a cgroup of version 1, or the filter of one of version 2.
//
// Harmless devices are always open: null, zero, full, random, urandom, tty, console and terminals.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/devices/device_plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// `c 195:0`
[[nodiscard]] std::string to_string(const DeviceNumber& number);
// None: there is no device at the path.
[[nodiscard]] std::optional<DeviceNumber> device_at(const std::string& path);

// Replaces the rules that were planned before.
void plan_device_rules(const DeviceRules& rules, int version, ContainerPlan::Cgroup& cgroup);
// Closes a device for writing, unless it is harmless. Call it after plan_device_rules(), if at all.
void forbid_writing(const DeviceNumber& number, int version, ContainerPlan::Cgroup& cgroup);
// Whether the plan has rules already.
[[nodiscard]] bool has_device_rules(const ContainerPlan::Cgroup& cgroup);
// For a cgroup with processes. Only what is granted may differ from its first rules. A device that
// stays granted is not closed meanwhile.
[[nodiscard]] Result<void> change_device_rules(const DeviceRules& rules, int version,
                                               const std::string& cgroup);

}  // namespace meseta
