#include "backends/linux/daemon/process/request_path.hpp"

#include <algorithm>
#include <cctype>

#include "backends/linux/io/os/percent.hpp"

namespace meseta {

std::string_view route_of(std::string_view path) {
  if (path.starts_with("/master/") || path.starts_with("/slave(")) {
    path.remove_prefix(std::min(path.find('/', 1), path.size()));
  }
  while (path.size() > 1 && path.ends_with('/')) path.remove_suffix(1);
  return path;
}

std::string plain_path(std::string_view path) {
  constexpr std::size_t kEscapeBytes = 3;
  std::string plain;
  while (!path.empty()) {
    const std::string meant = path[0] == '%' ? percent_decoded(path.substr(0, kEscapeBytes)) : "";
    const bool decoded =
        meant.size() == 1 && (std::isalnum(static_cast<unsigned char>(meant[0])) != 0 ||
                              meant.find_first_of("()-_.~") == 0);
    plain += decoded ? meant[0] : path[0];
    path.remove_prefix(decoded ? kEscapeBytes : 1);
  }
  return plain;
}

}  // namespace meseta
