#include "backends/linux/container/network_folder.hpp"

#include <sys/mount.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "backends/linux/container/init_protocol.hpp"
#include "backends/linux/container/task_folder.hpp"
#include "backends/linux/os/folder_tree.hpp"
#include "backends/linux/os/network_settings.hpp"

namespace meseta {

namespace {

constexpr const char* kTaskLink = "/task";

// With a table of TCP sockets of its own, which Linux has since 6.1. Otherwise the statistics of
// each container walk through the sockets of all. The namespace in which it is made decides that.
Result<NetworkNamespace> make_container_namespace() {
  static const auto kParent = NetworkNamespace::make();
  if (!kParent) return NetworkNamespace::make();
  return kParent->run([] {
    static_cast<void>(NetworkSettings().set("tcp_child_ehash_entries", "8192"));
    return NetworkNamespace::make();
  });
}

// A new namespace has the kernel's defaults, but tasks expect what the operator has set.
Result<void> inherit_settings(const NetworkNamespace& inside, const char* folder,
                              std::initializer_list<const char*> names) {
  const NetworkSettings host(folder);
  return inside.run([&]() -> Result<void> {
    const NetworkSettings own(folder);
    for (const char* const name : names) {
      if (const auto value = host.get(name)) TRY(own.set(name, *value));
    }
    return {};
  });
}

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
    if (!task.starts_with(work + "/") || TaskFolder::records(task, folder.container())) continue;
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

Result<void> NetworkFolder::make(const std::string& task) const {
  TRY(make_parent());
  if (mkdir(path_.c_str(), 0755) != 0 || symlink(task.c_str(), (path_ + kTaskLink).c_str()) != 0) {
    return refuse("make " + path_ + ": " + strerror(errno));
  }
  const auto made = make_container_namespace();
  TRY(made);
  TRY(inherit_settings(*made, "core", {"somaxconn"}));
  TRY(inherit_settings(
      *made, "ipv4",
      {"ip_unprivileged_port_start", "ping_group_range", "tcp_fin_timeout", "tcp_keepalive_intvl",
       "tcp_keepalive_probes", "tcp_keepalive_time", "tcp_max_syn_backlog", "tcp_max_tw_buckets",
       "tcp_retries2", "tcp_synack_retries", "tcp_tw_reuse"}));
  return made->keep_at(namespace_path());
}

// Other containers have copies of the mount. The kernel removes them together with the file.
void NetworkFolder::remove() const {
  umount2(namespace_path().c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
  remove_tree(path_);
}

}  // namespace meseta
