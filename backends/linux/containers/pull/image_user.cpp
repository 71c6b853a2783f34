#include "backends/linux/containers/pull/image_user.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <sstream>

#include "backends/linux/containers/pull/limits.hpp"
#include "backends/linux/containers/pull/next_bytes.hpp"

namespace meseta {

namespace {

using Fields = std::vector<std::string>;

constexpr std::size_t kGroupsMax = 1'024;
// The most symbolic links that are followed in one path. The kernel has the same limit.
constexpr int kLinksFollowedMax = 40;

// Looks up `name` as overlayfs would. `folders` holds the copies of one folder in the layers,
// topmost first. Returns one path for a file or a link, the path in each contributing layer for a
// folder, and an empty list if the name does not exist. layer_writer.hpp describes how removed
// files are marked.
std::vector<std::string> find_entry(const std::vector<std::string>& folders,
                                    const std::string& name) {
  std::vector<std::string> found;
  for (std::string path : folders) {
    path.append("/").append(name);
    struct stat about {};
    if (lstat(path.c_str(), &about) != 0) continue;
    if (!S_ISDIR(about.st_mode)) {
      if (found.empty() && (S_ISREG(about.st_mode) || S_ISLNK(about.st_mode))) return {path};
      break;
    }
    found.push_back(path);
    if (lgetxattr(path.c_str(), "trusted.overlay.opaque", nullptr, 0) > 0) break;
  }
  return found;
}

// Returns the content of the file `path` in the image, or an empty string if there is no such file.
// Symbolic links are resolved inside the image, even from one layer into another.
std::string read_in_layers(const std::vector<std::string>& layers, std::string path) {
  std::vector<std::vector<std::string>> way{layers};
  for (int links = 0; !path.empty();) {
    const std::string name = path.substr(0, path.find('/'));
    path.erase(0, name.size() + 1);
    if (name == ".." && way.size() > 1) way.pop_back();
    if (name.empty() || name == "." || name == "..") continue;
    way.push_back(find_entry(way.back(), name));
    if (way.back().empty()) return {};
    std::error_code no_link;
    const std::string link = std::filesystem::read_symlink(way.back().front(), no_link);
    if (no_link) continue;
    if (++links > kLinksFollowedMax) return {};
    way.resize(link.starts_with('/') ? 1 : way.size() - 1);
    path.insert(0, link + "/");
  }
  Descriptor file(open(way.back().front().c_str(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
  return read_all(bytes_of(std::move(file)), kDocumentMax).value_or("");
}

// Reads a file such as /etc/passwd from the image, and returns the first four fields of each line.
std::vector<Fields> read_table(const std::vector<std::string>& layers, const char* path) {
  std::vector<Fields> table;
  std::istringstream lines(read_in_layers(layers, path));
  for (std::string line; std::getline(lines, line);) {
    Fields& fields = table.emplace_back();
    std::istringstream rest(line);
    for (std::string field; std::getline(rest, field, ':');) fields.push_back(field);
    fields.resize(4);
  }
  return table;
}

std::optional<std::uint32_t> number_in(const std::string& text) {
  std::uint32_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number);
  // UINT32_MAX is not a valid id, because system calls take it to mean "leave unchanged".
  const bool good = error == std::errc() && rest == end && !text.empty() && number != UINT32_MAX;
  return good ? std::optional(number) : std::nullopt;
}

const Fields* find(const std::vector<Fields>& table, const std::string& name) {
  const auto found =
      std::find_if(table.begin(), table.end(), [&](const Fields& line) { return line[0] == name; });
  return found == table.end() ? nullptr : &*found;
}

// Returns true if the comma-separated list `members` contains `name`.
bool lists(const std::string& members, const std::string& name) {
  return ("," + members + ",").find("," + name + ",") != std::string::npos;
}

}  // namespace

Result<std::string> find_image_user(const std::string& user,
                                    const std::vector<std::string>& layers) {
  const std::size_t colon = std::min(user.find(':'), user.size());
  const std::string name = colon == 0 ? "0" : user.substr(0, colon);
  const std::string group = user.substr(std::min(colon + 1, user.size()));
  const std::vector<Fields> users = read_table(layers, "etc/passwd");
  const std::vector<Fields> groups = read_table(layers, "etc/group");

  const Fields* account = number_in(name) ? nullptr : find(users, name);
  auto uid = account == nullptr ? number_in(name) : number_in((*account)[2]);
  if (account == nullptr && uid) {
    const auto found = std::find_if(users.begin(), users.end(),
                                    [&](const Fields& line) { return number_in(line[2]) == uid; });
    if (found != users.end()) account = &*found;
  }
  if (!uid) return refuse("user '" + name + "' not found in the image");
  std::optional<std::uint32_t> gid = account == nullptr ? 0 : number_in((*account)[3]);
  if (!group.empty()) {
    const Fields* const known = number_in(group) ? nullptr : find(groups, group);
    gid = known == nullptr ? number_in(group) : number_in((*known)[2]);
  }
  if (!gid && user.empty()) gid = 0;
  if (!gid) return refuse("group '" + group + "' not found in the image");

  std::string owner =
      std::to_string(*uid) + ":" + std::to_string(*gid) + ":" + std::to_string(*gid);
  if (!group.empty() || account == nullptr) return owner;
  std::size_t count = 0;
  for (const Fields& line : groups) {
    const auto other = number_in(line[2]);
    if (!other || other == gid || !lists(line[3], (*account)[0]) || ++count > kGroupsMax) continue;
    owner.append(",").append(std::to_string(*other));
  }
  return owner;
}

}  // namespace meseta
