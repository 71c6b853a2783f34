#include "backends/linux/containers/containerizers/docker/keeper/container_user.hpp"

#include <tar.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <sstream>

#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

// The maximum size of the archive of one file, in bytes.
constexpr std::size_t kArchiveMax = 16U << 20U;
constexpr int kLinksMax = 8;

struct TarEntry {
  bool link = false;
  std::string text;  // The content of a file, or the target of a link.
};

// Returns the first file or symbolic link in a tar archive. The archive is parsed here because
// libarchive would be larger than the rest of meseta-docker.
TarEntry first_entry(std::string_view tar) {
  constexpr std::size_t kBlock = 512;
  while (tar.size() >= kBlock) {
    const std::size_t size = std::strtoull(std::string(tar.substr(124, 12)).c_str(), nullptr, 8);
    const char type = tar[156];
    const std::string_view target = tar.substr(157, 100);
    if (type == SYMTYPE) return {true, std::string(target.substr(0, target.find('\0')))};
    if (type == REGTYPE) return {false, std::string(tar.substr(kBlock, size))};
    // An entry of type `x` holds the extended header of the next file, and is skipped.
    if (type != 'x' || size > tar.size()) break;
    tar.remove_prefix(std::min((size + 2 * kBlock - 1) / kBlock * kBlock, tar.size()));
  }
  return {};
}

// Returns the content of the file at `path` in the container, or an empty string if there is no
// such file.
Result<std::string> file_in(const std::string& container, std::filesystem::path path,
                            DockerEngine& engine) {
  for (int links = 0; links < kLinksMax; ++links) {
    auto call = engine.begin(
        "GET", "/containers/" + container + "/archive?path=" + percent_encoded(path.string()));
    TRY(call);
    DockerEngine::Answer answer;
    while (!call->done()) {
      TRY(engine.advance(*call));
      answer.body += call->take();
      if (answer.body.size() > kArchiveMax)
        return refuse(path.string() + " in the image: too large");
    }
    answer.status = call->status();
    if (answer.status == 404) return "";
    if (!answer.good()) return refuse(answer.message());
    const TarEntry entry = first_entry(answer.body);
    if (!entry.link) return entry.text;
    path = path.parent_path() / entry.text;
  }
  return refuse(path.string() + " in the image: too many links");
}

std::optional<unsigned> id_in(const std::string& text) {
  unsigned id = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, id);
  return error == std::errc() && rest == end ? std::optional(id) : std::nullopt;
}

// Returns the third and fourth fields of the line for `name` in `table`, the text of /etc/passwd or
// /etc/group. `name` can also be a number. Returns `name` and "0" if there is no such line.
std::array<std::string, 2> ids_in(const std::string& table, const std::string& name) {
  std::istringstream lines(table);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream rest(line);
    std::array<std::string, 4> fields;
    for (std::string& field : fields) std::getline(rest, field, ':');
    if (fields[id_in(name) ? 2 : 0] == name) return {fields[2], fields[3]};
  }
  return {name, "0"};
}

}  // namespace

Result<init::Ids> find_user(const std::string& user, const std::string& container,
                            DockerEngine& engine) {
  const std::size_t colon = std::min(user.find(':'), user.size());
  std::string name = user.substr(0, colon);
  std::string group = user.substr(std::min(colon + 1, user.size()));
  if (name.empty() || name == "root" || name == "0") return init::Ids();
  if (!id_in(name) || group.empty()) {
    const auto users = file_in(container, "/etc/passwd", engine);
    TRY(users);
    const auto [uid, gid] = ids_in(*users, name);
    name = uid;
    if (group.empty()) group = gid;
  }
  if (!id_in(group)) {
    const auto groups = file_in(container, "/etc/group", engine);
    TRY(groups);
    group = ids_in(*groups, group).front();
  }
  const auto uid = id_in(name);
  const auto gid = id_in(group);
  if (!uid) return refuse("user '" + name + "' not found in the image");
  if (!gid) return refuse("group '" + group + "' not found in the image");
  return init::Ids{.uid = *uid, .gid = *gid};
}

}  // namespace meseta::docker
