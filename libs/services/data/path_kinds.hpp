// These functions classify a path by its text alone, without accessing any disk.
#pragma once

#include <string>

namespace meseta::services {

// Returns true if `path` equals `folder` or lies below it.
[[nodiscard]] bool contains_path(const std::string& folder, const std::string& path);
// Returns true if a service may keep data at this host path. Returns false for a machine's sockets,
// devices and settings, such as paths below /dev or /etc.
[[nodiscard]] bool may_hold_data(const std::string& host_path);

}  // namespace meseta::services
