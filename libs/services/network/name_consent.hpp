// A service that allows another namespace adds names such as `pay.shop` to the hosts files of that
// namespace, where they could hide a real host. So a team's new names need the consent of the other
// namespace, which gives its consent with the key `calls`. Names that are already in effect count
// as agreed.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "services/network/network_entry.hpp"

namespace meseta::services {

// Computes Terms::pending_consent, the names that still need another namespace's consent, for the
// service `name` with the new settings `next`. `present` has the current settings, and is null for
// a new service. `speaks_for` must return true if the author of the change may consent on behalf of
// a namespace.
[[nodiscard]] std::vector<std::string> names_pending_consent(
    const std::string& name, const Terms& next, const Terms* present,
    const std::function<bool(const std::string& space)>& speaks_for);

// Returns the namespaces whose consent is still needed according to Terms::pending_consent, without
// duplicates.
[[nodiscard]] std::vector<std::string> namespaces_to_consent(const Terms& terms);

// Returns true if the instances of `reader` may see `name`, which is a name of `service`. `service`
// must allow the namespace of `reader`. A name with an index, such as `db-0`, is treated like the
// name of its service.
[[nodiscard]] bool has_consented(const NetworkEntry& reader, const NetworkEntry& service,
                                 const std::string& name);

}  // namespace meseta::services
