// A Compose service that has been taken down remembers the machine whose folders hold its data.
// Other agents can have files at the same paths, so the agents' answers alone cannot show where the
// next `meseta up` must start the service.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

// Returns the machine to which the service is tied by its bindings or volumes. Returns an empty
// string if there is no such machine, or more than one.
[[nodiscard]] std::string host_of_folders(const Service& service);
// Returns true if the service has been taken down, and stays in the state only to remember the
// machine that has its folders.
[[nodiscard]] bool remembers_folders(const Service& service);
// Records in Service::path_home which machine has the service's host folders. Call it before the
// service loses its bindings or its volumes.
void remember_folders(Service& service);
// If the service has been taken down and only remembers its folders, resets it so that `meseta up`
// starts it like a new service. The service stays tied to its machine, unless `spec` mounts none of
// the remembered folders.
void return_to_folders(Service& service, const ServiceSpec& spec);

}  // namespace meseta::services
