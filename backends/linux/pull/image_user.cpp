#include "backends/linux/pull/image_user.hpp"

#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <sstream>

#include "backends/linux/pull/limits.hpp"
#include "backends/linux/pull/next_bytes.hpp"

namespace meseta {

namespace {

using Fields = std::vector<std::string>;

constexpr std::size_t kGroupsMax = 1'024;

// The lines of a file such as /etc/passwd, in the topmost layer that has it.
std::vector<Fields> read_table(const std::vector<std::string>& layers, const char* path) {
  std::vector<Fields> table;
  for (const std::string& layer : layers) {
    const Descriptor folder(open(layer.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
    open_how how{};
    how.flags = O_RDONLY | O_NONBLOCK | O_CLOEXEC;
    how.resolve = RESOLVE_IN_ROOT;
    Descriptor file(static_cast<int>(syscall(SYS_openat2, folder.get(), path, &how, sizeof how)));
    struct stat about {};
    if (file.get() < 0 || fstat(file.get(), &about) != 0 || !S_ISREG(about.st_mode)) continue;
    std::istringstream lines(read_all(bytes_of(std::move(file)), kDocumentMax).value_or(""));
    for (std::string line; std::getline(lines, line);) {
      Fields& fields = table.emplace_back();
      std::istringstream rest(line);
      for (std::string field; std::getline(rest, field, ':');) fields.push_back(field);
      fields.resize(4);
    }
    break;
  }
  return table;
}

std::optional<std::uint32_t> number_in(const std::string& text) {
  std::uint32_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number);
  // The highest number means no change.
  const bool good = error == std::errc() && rest == end && !text.empty() && number != UINT32_MAX;
  return good ? std::optional(number) : std::nullopt;
}

const Fields* find(const std::vector<Fields>& table, const std::string& name) {
  const auto found =
      std::find_if(table.begin(), table.end(), [&](const Fields& line) { return line[0] == name; });
  return found == table.end() ? nullptr : &*found;
}

// Whether the list `a,b,c` has the name.
bool lists(const std::string& members, const std::string& name) {
  return ("," + members + ",").find("," + name + ",") != std::string::npos;
}

}  // namespace

Result<std::string> find_image_user(const std::string& user,
                                    const std::vector<std::string>& layers) {
  if (user.empty()) return "";
  const std::size_t colon = std::min(user.find(':'), user.size());
  const std::string name = user.substr(0, colon);
  const std::string group = user.substr(std::min(colon + 1, user.size()));
  const std::vector<Fields> users = read_table(layers, "etc/passwd");
  const std::vector<Fields> groups = read_table(layers, "etc/group");

  const Fields* account = find(users, name);
  auto uid = account == nullptr ? number_in(name) : number_in((*account)[2]);
  if (account == nullptr && uid) {
    const auto found = std::find_if(users.begin(), users.end(),
                                    [&](const Fields& line) { return number_in(line[2]) == uid; });
    if (found != users.end()) account = &*found;
  }
  if (!uid) return refuse("user '" + name + "' not found in the image");
  std::optional<std::uint32_t> gid = account == nullptr ? 0 : number_in((*account)[3]);
  if (!group.empty()) {
    const Fields* const known = find(groups, group);
    gid = known == nullptr ? number_in(group) : number_in((*known)[2]);
  }
  if (!gid) return refuse("group '" + group + "' not found in the image");

  std::string owner =
      std::to_string(*uid) + ":" + std::to_string(*gid) + ":" + std::to_string(*gid);
  if (!group.empty() || account == nullptr) return owner;
  std::size_t count = 0;
  for (const Fields& line : groups) {
    const auto other = number_in(line[2]);
    if (!other || !lists(line[3], (*account)[0]) || ++count > kGroupsMax) continue;
    owner.append(",").append(std::to_string(*other));
  }
  return owner;
}

}  // namespace meseta
