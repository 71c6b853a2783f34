// The kind of a path is what its text alone says about it, without a look at any disk.
#pragma once

#include <string>

namespace meseta::services {

// Returns true if the path is the folder, or lies below it.
[[nodiscard]] bool contains_path(const std::string& folder, const std::string& path);
// Returns false for the sockets, devices and settings of a machine, which hold no service's data.
[[nodiscard]] bool may_hold_data(const std::string& host_path);

}  // namespace meseta::services
