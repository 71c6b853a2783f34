// A service that allows another namespace puts names such as `pay.shop` into the hosts files of
// that namespace, where they could hide a real host. So a team's new names need the consent of the
// other namespace, which gives it with the key `calls`. The names that are in force count as
// agreed.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "services/network/network_entry.hpp"

namespace meseta::services {

// Returns Terms::unagreed for the service `name` with the terms `next`. `present` is null for a new
// service. `speaks_for` returns true if the author of the change may consent for a namespace.
[[nodiscard]] std::vector<std::string> unagreed_names(
    const std::string& name, const Terms& next, const Terms* present,
    const std::function<bool(const std::string& space)>& speaks_for);

// Returns the namespaces that the items of Terms::unagreed name, each once.
[[nodiscard]] std::vector<std::string> namespaces_to_consent(const Terms& terms);

// Returns true if the instances of `reader` may see a name of a service that allows their
// namespace. The name of an index counts as the name of its service.
[[nodiscard]] bool has_consented(const NetworkEntry& reader, const NetworkEntry& service,
                                 const std::string& name);

}  // namespace meseta::services
