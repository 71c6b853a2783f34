// A Compose service that is down remembers the machine whose folders have its data. Other agents
// can have files at the same paths, so their answers alone cannot tell where the next `up` belongs.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

// Returns true if the path is the folder, or lies below it.
[[nodiscard]] bool contains_path(const std::string& folder, const std::string& path);
// Returns false for the sockets, devices and settings of a machine, which hold no service's data.
[[nodiscard]] bool may_hold_data(const std::string& host_path);

// Returns true if the service is down, and stays in the state only because of its folders.
[[nodiscard]] bool remembers_folders(const Service& service);
// Stores where the folders of a service are that is about to go down.
void remember_folders(Service& service);
// Frees a service that is down from its machine if the task of its next `up` has other constraints
// or none of its folders. That is how a user moves it.
void review_remembered_folders(Service& service, const TaskSpec& next);

}  // namespace meseta::services
