// A Compose service that is down remembers the machine whose folders have its data. Other agents
// can have files at the same paths, so their answers alone cannot tell where the next `up` belongs.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

// Returns the machine to which its folders or volumes bind the service. Empty: none, or several.
[[nodiscard]] std::string host_of_folders(const Service& service);
// Returns true if the service is down, and stays in the state only because of its folders.
[[nodiscard]] bool remembers_folders(const Service& service);
// Stores where the folders of a service are, before it loses its bindings or its volumes.
void remember_folders(Service& service);
// Prepares a service that only remembers its folders for its next `up`, which starts it like a new
// one. It stays on its machine unless it mounts none of those folders any more.
void return_to_folders(Service& service, const ServiceSpec& spec);

}  // namespace meseta::services
