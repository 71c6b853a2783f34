// visible_names() decides which service names appear in an instance's /etc/hosts. Only services
// that the instance can reach appear there.
//
//   1. Each reachable service appears with names that include its namespace, such as `db.shop`.
//      An alias in a network appears only if the instance shares that network.
//   2. A service in the instance's namespace also appears with its plain names, such as `db`.
//   3. A service of another namespace in a shared network also appears with its plain names,
//      unless a service in the instance's namespace has the same name.
//   4. A service of another owner gets no plain name that the instance's owner or a third owner
//      also claims, and no alias with a dot. It therefore cannot take over a name or pose as
//      another host.
//   5. A name that is visible only because of `allow` may need consent. See
//      services/network/name_consent.hpp.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "services/network/network_entry.hpp"

namespace meseta::private_network {

// Returns the lines of /etc/hosts, without newlines, for an instance of the service `reader`.
// `candidates` must contain each service of the reader's namespace and each service that the reader
// can reach, exactly once. It may also contain other services.
[[nodiscard]] std::vector<std::string> visible_names(
    const services::NetworkEntry& reader,
    std::span<const services::NetworkEntry* const> candidates);

// Returns `lines` followed by `others`. Names that already appear in `lines` are removed from
// `others`.
[[nodiscard]] std::vector<std::string> with_other_names(std::vector<std::string> lines,
                                                        const std::vector<std::string>& others);

}  // namespace meseta::private_network
