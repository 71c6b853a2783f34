// Name settings are the values of `extra_hosts`, `dns`, `dns_search` and `dns_options`. They become
// words in /etc/hosts and /etc/resolv.conf of a container.
#pragma once

#include <optional>
#include <string_view>

#include "services/container_settings.hpp"

namespace meseta::services {

// In `extra_hosts`, this address stands for the machine of the instance.
inline constexpr std::string_view kHostGateway = "host-gateway";

// Returns true for an address of IPv4 or IPv6, without brackets and without a zone.
[[nodiscard]] bool is_ip_address(std::string_view text);
[[nodiscard]] bool is_host_name(std::string_view text);
[[nodiscard]] bool is_resolver_option(std::string_view text);
// Reads `NAME=ADDRESS`. The address can be in brackets, which the result lacks.
[[nodiscard]] std::optional<ContainerSettings::Pair> extra_host_in(std::string_view text);

}  // namespace meseta::services
