// Visible names are the names of services that an instance finds in its /etc/hosts. It finds only
// services that it can reach.
//
//   1. Each such service has its names with its namespace, as in `db.shop`. An alias of a network
//      counts only if the instance shares that network.
//   2. A service of the instance's namespace also has its plain names, as in `db`.
//   3. So has a service of another namespace in a shared network, unless a service of the
//      instance's namespace has that name.
//   4. A service of another owner has no plain name that a third owner or the instance's owner
//      claims too, and no alias with a dot. So it cannot take over a name or pose as another host.
//   5. A name that only `allow` brings can need consent, see services/network/name_consent.hpp.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "services/network/network_entry.hpp"

namespace meseta::private_network {

// Returns lines of /etc/hosts, without their ends. `candidates` must have all services of the
// reader's namespace and all that the reader reaches, each once. Others do no harm.
[[nodiscard]] std::vector<std::string> visible_names(
    const services::NetworkEntry& reader,
    std::span<const services::NetworkEntry* const> candidates);

// Returns `lines`, followed by `others` without the names that `lines` have.
[[nodiscard]] std::vector<std::string> with_other_names(std::vector<std::string> lines,
                                                        const std::vector<std::string>& others);

}  // namespace meseta::private_network
