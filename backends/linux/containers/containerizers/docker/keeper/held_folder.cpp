#include "backends/linux/containers/containerizers/docker/keeper/held_folder.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "backends/linux/containers/containerizers/docker/keeper/confined_copy.hpp"
#include "backends/linux/containers/init/folder_copy.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/time.hpp"

namespace meseta::docker {

namespace {

constexpr const char* kCopyMark = ".from-";
constexpr std::size_t kShortIdSize = 12;

std::int64_t changed_ns(const struct stat& about) {
  return seconds(about.st_ctim.tv_sec).ns + about.st_ctim.tv_nsec;
}

bool has_files_written_since(const std::string& folder, std::int64_t since_ns) {
  const auto names = init::names_in(AT_FDCWD, folder, 1);
  if (!names || names->empty()) return false;
  std::int64_t latest = 0;
  const auto look = [&](int, const char*, const struct stat& about) {
    latest = std::max(latest, changed_ns(about));
  };
  visit_tree(folder, {.found = look});
  return latest >= since_ns;
}

}  // namespace

std::int64_t change_time(const std::string& path) {
  struct stat about {};
  return stat(path.c_str(), &about) == 0 ? changed_ns(about) : 0;
}

std::string displaced_copy(const Descriptor& mount, const std::string& inner) {
  const std::filesystem::path path = "./" + inner;
  const std::string start = path.filename().string() + kCopyMark;
  const Descriptor parent = open_without_links(mount, path.parent_path());
  for (const std::string& name :
       init::names_in(parent.get(), ".").value_or(std::vector<std::string>())) {
    if (name.starts_with(start) && name.size() == start.size() + kShortIdSize &&
        name.find_first_not_of("0123456789abcdef", start.size()) == std::string::npos)
      return name;
  }
  return "";
}

std::string HeldFolder::short_id() const { return volume.substr(0, kShortIdSize); }

bool HeldFolder::has_data() const {
  return !init::names_in(AT_FDCWD, volume_path, 1) ||
         has_files_written_since(volume_path, created_ns);
}

bool HeldFolder::may_replace_folder() const {
  return !has_files_written_since(host_path(), created_ns);
}

// The mount's source is opened without following symbolic links. The Docker engine resolved that
// path long ago, so someone may have planted a link in it since.
Result<std::string> HeldFolder::copy_to_mount() const {
  if (geteuid() != 0) return refuse("the agent is not running as root");
  const Descriptor mount =
      open_without_links(Descriptor(open("/", O_PATH | O_CLOEXEC)), "." + mount_source);
  if (mount.get() < 0) return refuse(mount_source + ": " + strerror(errno));
  const std::string ending = kCopyMark + short_id();
  const int error = copy_into_mount(volume_path, mount, inner + ending);
  if (error != 0 && error != ENOTEMPTY) return refuse(strerror(error));
  if (!may_replace_folder()) return host_path() + ending;
  const std::filesystem::path path = "./" + inner;
  const Descriptor parent = open_without_links(mount, path.parent_path());
  const std::string name = path.filename();
  const auto move = [&](const std::string& from, const std::string& to) {
    return renameat(parent.get(), from.c_str(), parent.get(), to.c_str()) == 0;
  };
  const bool is_moved = move(name + ending, name) ||
                        (move(name, name + ".hidden-" + short_id()) && move(name + ending, name));
  if (!is_moved || fsync(parent.get()) != 0) return refuse(strerror(errno));
  return host_path();
}

}  // namespace meseta::docker
