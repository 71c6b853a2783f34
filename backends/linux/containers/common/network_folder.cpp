#include "backends/linux/containers/common/network_folder.hpp"

#include <sys/mount.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "backends/linux/containers/common/container_namespace.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/io/os/folder_tree.hpp"

namespace meseta {

namespace {

constexpr const char* kTaskLink = "/task";

}  // namespace

NetworkFolder NetworkFolder::of(const std::string& container) {
  return NetworkFolder(kNetworkFolders + ("/" + container));
}

std::vector<NetworkFolder> NetworkFolder::orphans(const std::string& work) {
  std::vector<NetworkFolder> all;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(kNetworkFolders, error)) {
    NetworkFolder folder(entry.path());
    const std::string task = std::filesystem::read_symlink(folder.path() + kTaskLink, error);
    if (!task.starts_with(work + "/") || TaskFolder::belongs_to(task, folder.container())) continue;
    all.push_back(std::move(folder));
  }
  return all;
}

Result<void> NetworkFolder::make_parent() {
  const std::filesystem::path path = kNetworkFolders;
  mkdir(path.parent_path().c_str(), 0755);
  if (mkdir(path.c_str(), 0700) == 0 || errno == EEXIST) return {};
  return refuse("make " + path.string() + ": " + strerror(errno));
}

std::string NetworkFolder::container() const { return path_.substr(path_.rfind('/') + 1); }

std::string NetworkFolder::namespace_path() const { return path_ + init_protocol::kNamespaceFile; }

bool NetworkFolder::exists() const { return access(path_.c_str(), F_OK) == 0; }

Result<void> NetworkFolder::make(const std::string& task, bool with_namespace) const {
  TRY(make_parent());
  if (mkdir(path_.c_str(), 0755) != 0 || symlink(task.c_str(), (path_ + kTaskLink).c_str()) != 0) {
    return refuse("make " + path_ + ": " + strerror(errno));
  }
  if (!with_namespace) return {};
  const auto new_namespace = make_container_namespace();
  TRY(new_namespace);
  return new_namespace->bind_mount_at(namespace_path());
}

// The mount namespaces of other containers hold copies of the namespace's mount. The kernel removes
// these copies when the mount point is deleted.
void NetworkFolder::remove() const {
  umount2(namespace_path().c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
  // For a container in the private network, the `hosts` file is also a mount point.
  umount2((path_ + "/hosts").c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
  // Try several times, because an update of the host names can add files during the removal.
  constexpr int kAttemptsMax = 4;
  for (int i = 0; i < kAttemptsMax && exists(); ++i) remove_tree(path_);
}

}  // namespace meseta
