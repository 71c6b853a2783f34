#include "services/data/path_kinds.hpp"

#include <algorithm>
#include <array>

namespace meseta::services {

bool contains_path(const std::string& folder, const std::string& path) {
  const std::size_t size = folder.find_last_not_of('/') + 1;
  return path.compare(0, size, folder, 0, size) == 0 && (path.size() == size || path[size] == '/');
}

bool may_hold_data(const std::string& host_path) {
  constexpr std::array kSystemFolders{"/dev/", "/etc/", "/proc/", "/run/", "/sys/", "/var/run/"};
  return !host_path.ends_with(".sock") &&
         std::ranges::none_of(kSystemFolders,
                              [&](const char* one) { return (host_path + "/").starts_with(one); });
}

}  // namespace meseta::services
