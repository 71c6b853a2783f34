// Routes are the paths of masters and agents, with the roles that may ask for each.
//
// This comes before all else, and a path without a row is only for admins. So a new page is closed
// until someone opens it here. Behind it the policy decides on single calls and objects.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "backends/linux/accounts/rights.hpp"

namespace meseta::accounts {

enum class Server : std::uint8_t { Master, Agent };

// `path`: see route_of(). Without a role the client has not authenticated.
[[nodiscard]] bool admits(Server server, std::string_view path, std::optional<Role> role);

}  // namespace meseta::accounts
