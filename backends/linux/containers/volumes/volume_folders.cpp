#include "backends/linux/containers/volumes/volume_folders.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <set>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Returns true if `path` is an empty lost+found that belongs to root. It also counts as empty if
// access is denied, because only root can read the lost+found of a new file system.
bool is_unused_lost_and_found(const std::filesystem::path& path) {
  struct stat about {};
  if (path.filename() != "lost+found" || lstat(path.c_str(), &about) != 0) return false;
  std::error_code error;
  return S_ISDIR(about.st_mode) && about.st_uid == 0 &&
         (std::filesystem::is_empty(path, error) || error == std::errc::permission_denied);
}

}  // namespace

Result<void> sync_entries_of(const std::string& folder) {
  const Descriptor file(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (file.get() < 0 || fsync(file.get()) != 0) return refuse(folder + ": " + strerror(errno));
  return {};
}

Result<void> make_durable_folder(const std::string& path, mode_t mode) {
  const std::string above = std::filesystem::path(path).parent_path();
  if (!above.empty() && access(above.c_str(), F_OK) != 0) TRY(make_durable_folder(above, 0755));
  if (mkdir(path.c_str(), mode) == 0) {
    chmod(path.c_str(), mode);  // Set the mode again, because the umask may have reduced it.
  } else if (errno != EEXIST) {
    return refuse(path + ": " + strerror(errno));
  }
  return sync_entries_of(above);
}

bool holds_data(const std::string& path) {
  struct stat about {};
  if (lstat(path.c_str(), &about) != 0) return errno != ENOENT && errno != ENOTDIR;
  std::error_code error;
  std::filesystem::directory_iterator entry(path, error);
  for (; !error && entry != end(entry); entry.increment(error)) {
    if (!is_unused_lost_and_found(entry->path())) return true;
  }
  return static_cast<bool>(error);
}

std::vector<PersistentVolume> volumes_below(const std::string& roles) {
  std::set<std::filesystem::path> folders;
  for_each_entry(roles, [&](const std::string& role) {
    for_each_entry(role, [&](const std::string& folder) { folders.insert(folder); });
  });
  std::vector<PersistentVolume> volumes;
  for (const std::filesystem::path& folder : folders) {
    std::string role = folder.parent_path().filename();
    std::replace(role.begin(), role.end(), ' ', '/');
    volumes.push_back({.role = role, .id = folder.filename()});
  }
  return volumes;
}

}  // namespace meseta
