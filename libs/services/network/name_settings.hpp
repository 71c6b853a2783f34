// These functions validate the values of the keys `extra_hosts`, `dns`, `dns_search` and
// `dns_options`. The values are written into a container's /etc/hosts and /etc/resolv.conf.
#pragma once

#include <optional>
#include <string_view>

#include "services/container_settings.hpp"

namespace meseta::services {

// In `extra_hosts`, this word stands for the address of the machine on which the instance runs.
inline constexpr std::string_view kHostGateway = "host-gateway";

// Returns true if the text is an IPv4 or IPv6 address without brackets and without a zone.
[[nodiscard]] bool is_ip_address(std::string_view text);
[[nodiscard]] bool is_host_name(std::string_view text);
[[nodiscard]] bool is_resolver_option(std::string_view text);
// Parses `NAME=ADDRESS`, or returns nothing if the text is invalid. Brackets around the address are
// allowed, and are removed.
[[nodiscard]] std::optional<ContainerSettings::Pair> parse_extra_host(std::string_view text);

}  // namespace meseta::services
