// These functions implement the rules for the Linux capabilities and the kernel settings (sysctls)
// of a container. The reader of services files, the checks of a team's limits and the agents all
// use them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "services/container_settings.hpp"

namespace meseta::services {

// The item of `dropped_capabilities` that stands for every capability.
inline constexpr std::string_view kAllCapabilities = "ALL";

// Returns the sorted capabilities that a container which has `dropped_capabilities` keeps. As in
// Docker, these are the default capabilities, minus `dropped_capabilities`, plus `capabilities`.
[[nodiscard]] std::vector<std::string> kept_capabilities(const ContainerSettings& container);

// Returns the items of `capabilities` for which a team needs a grant. If the container also drops
// capabilities, an item that every confined container has by default needs no grant, because it
// only makes an exception to the drop.
[[nodiscard]] std::vector<std::string> granted_capabilities(const ContainerSettings& container);

// The Linux namespace that a kernel setting belongs to.
enum class SysctlScope : std::uint8_t {
  Machine,  // The setting would affect the whole machine, or its name is malformed.
  Network,
  Ipc,
  HostName,
};

// Returns the Linux namespace that a kernel setting belongs to. `name` is written with dots, as in
// `net.core.somaxconn`.
[[nodiscard]] SysctlScope scope_of_sysctl(std::string_view name);

// Returns true if no value of this kernel setting lets a container use more of the machine's
// resources, such as kernel memory that no cgroup counts. A team needs no grant for such a setting.
[[nodiscard]] bool is_harmless_sysctl(std::string_view name);

}  // namespace meseta::services
