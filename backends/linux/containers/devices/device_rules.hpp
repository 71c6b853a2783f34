// These functions turn DeviceRules into the settings of a version 1 cgroup, or into the BPF filter
// of a version 2 cgroup.
//
// The harmless devices are always allowed: null, zero, full, random, urandom, tty, console and
// pseudo-terminals.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/devices/device_plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Returns `number` in the notation of cgroups, such as `c 195:0`.
[[nodiscard]] std::string to_string(const DeviceNumber& number);
// Returns the number of the device at `path`, or nullopt if the path is not a device.
[[nodiscard]] std::optional<DeviceNumber> device_at(const std::string& path);

// Writes `rules` into the plan of `cgroup`, and replaces any device rules that it already has.
void plan_device_rules(const DeviceRules& rules, int version, ContainerPlan::Cgroup& cgroup);
// Forbids `cgroup` to write to the device `number`, unless the device is harmless. If
// plan_device_rules() is also called, it must be called first.
void forbid_writing(const DeviceNumber& number, int version, ContainerPlan::Cgroup& cgroup);
// Returns true if the plan of `cgroup` already has device rules.
[[nodiscard]] bool has_device_rules(const ContainerPlan::Cgroup& cgroup);
// Applies `rules` to an existing cgroup that has running processes. The rules may differ from the
// cgroup's initial rules only in `granted`. A device that stays granted is usable throughout the
// change.
[[nodiscard]] Result<void> change_device_rules(const DeviceRules& rules, int version,
                                               const std::string& cgroup);

}  // namespace meseta
