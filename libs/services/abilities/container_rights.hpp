// Container rights are the rules for the capabilities and the kernel settings of a container. The
// reader of services files, the limits of teams and the agents all apply them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "services/container_settings.hpp"

namespace meseta::services {

// The item of `dropped_capabilities` that stands for every capability.
inline constexpr std::string_view kAllCapabilities = "ALL";

// Returns the sorted capabilities that a container with `dropped_capabilities` can have. As in
// Docker, they are the usual ones without the dropped ones, and then with the added ones.
[[nodiscard]] std::vector<std::string> kept_capabilities(const ContainerSettings& container);

// Returns the items of `capabilities` that need a grant. If the container drops capabilities, an
// item that every confined container has is not among them, because it only limits the drop.
[[nodiscard]] std::vector<std::string> granted_capabilities(const ContainerSettings& container);

// The namespace of Linux to which a kernel setting belongs.
enum class SysctlScope : std::uint8_t {
  Machine,  // The setting would change the machine, or its name is malformed.
  Network,
  Ipc,
  HostName,
};

// `name` is written with dots, as in `net.core.somaxconn`.
[[nodiscard]] SysctlScope scope_of_sysctl(std::string_view name);

// Returns true if no value of the setting lets a container take more from its machine, such as
// memory of the kernel that no cgroup counts. A team needs no grant for such a setting.
[[nodiscard]] bool is_harmless_sysctl(std::string_view name);

}  // namespace meseta::services
