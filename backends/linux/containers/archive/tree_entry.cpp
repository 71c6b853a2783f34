#include "backends/linux/containers/archive/tree_entry.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "backends/linux/containers/fetch/shown_text.hpp"

namespace meseta {

std::vector<std::string> names_of_path(std::string_view path) {
  std::vector<std::string> names;
  // Stop after kTreeDepthMax + 1 names, which is enough for the caller to refuse the path.
  while (!path.empty() && names.size() <= kTreeDepthMax) {
    const std::string_view name = path.substr(0, path.find('/'));
    if (!name.empty() && name != ".") names.emplace_back(name);
    path.remove_prefix(std::min(name.size() + 1, path.size()));
  }
  return names;
}

std::optional<std::string> path_below(std::string_view path, std::string_view folder) {
  if (folder.empty()) return std::string(path);
  if (path == folder) return "";
  if (!path.starts_with(folder) || path[folder.size()] != '/') return std::nullopt;
  return std::string(path.substr(folder.size() + 1));
}

std::uint64_t bytes_added_to_file(std::uint64_t end, std::uint64_t offset, std::uint64_t size) {
  const auto blocks_to = [](std::uint64_t at) {
    return (at + kTreeBlockBytes - 1) / kTreeBlockBytes;
  };
  return (blocks_to(offset + size) - std::max(blocks_to(end), offset / kTreeBlockBytes)) *
         kTreeBlockBytes;
}

bool is_access_list(std::string_view attribute) {
  return attribute == kAccessListName || attribute == kDefaultListName;
}

bool is_unprivileged_attribute(std::string_view attribute) {
  return attribute.starts_with("user.") || is_access_list(attribute);
}

std::unexpected<Refusal> refuse_at(std::string_view path, std::string_view why) {
  constexpr std::size_t kShownMax = 300;
  return refuse("'" + shown_line(path.empty() ? "." : path, kShownMax) +
                "': " + shown_line(why, kShownMax));
}

std::unexpected<Refusal> refuse_by_errno(std::string_view path, const char* action) {
  const int error = errno;
  auto refusal = refuse_at(path, std::string("cannot ") + action + ": " + strerror(error));
  if (error != ENOSPC && error != EDQUOT) return refusal;
  return refuse("the disk is full: " + refusal.error().message);
}

}  // namespace meseta
