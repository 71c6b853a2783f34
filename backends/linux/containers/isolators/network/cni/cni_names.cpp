#include "backends/linux/containers/isolators/network/cni/cni_names.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "backends/linux/containers/common/host_resolver.hpp"
#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/isolators/uts_namespace.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

void mount_name_file(const std::string& name, const api::Container& wants, ContainerPlan& plan) {
  const std::string target = "/etc/" + name;
  const auto covers = [&](const auto& volume) {
    const std::string place = std::filesystem::path(volume.target + "/").lexically_normal();
    return place == target + "/" || place == "/etc/";
  };
  if (std::any_of(wants.volumes.begin(), wants.volumes.end(), covers)) return;
  // Without an image, skip a file that the host lacks. A mount needs an existing file as its mount
  // point, and Meseta creates no files in the host's /etc.
  if (wants.image.empty() && access(target.c_str(), F_OK) != 0) return;
  std::erase_if(plan.mounts, [&](const auto& mount) { return mount.target == target; });
  plan.mounts.push_back({.kind = ContainerPlan::Mount::Kind::Agent,
                         .read_only = true,
                         .source = plan.network.folder + "/" + name,
                         .target = target});
}

Result<void> write_for_all_users(const std::string& path, const std::string& text) {
  std::ofstream file(path);
  file << text << std::flush;
  if (file && chmod(path.c_str(), 0644) == 0) return {};
  return refuse("write " + path + ": " + strerror(errno));
}

}  // namespace

Result<void> plan_name_files(const ContainerConfig& container, ContainerPlan& plan) {
  TRY(plan_hostname(container, plan));
  if (container.spec.hostname.empty())
    plan.hostname = NetworkFolder(plan.network.folder).container();
  for (const char* const name : {"hostname", "hosts", "resolv.conf"}) {
    mount_name_file(name, container.spec, plan);
  }
  return {};
}

Result<void> write_name_files(const ContainerPlan& plan, const std::vector<CniResult>& results,
                              const std::string& default_resolver) {
  std::string hosts = "127.0.0.1 localhost\n::1 localhost\n";
  std::string resolver;
  for (const CniResult& result : results) {
    for (const std::string& address : result.addresses)
      hosts += address + " " + plan.hostname + "\n";
    if (resolver.empty()) resolver = result.resolver;
  }
  if (resolver.empty()) resolver = default_resolver;
  const std::string& folder = plan.network.folder;
  TRY(write_for_all_users(folder + "/hostname", plan.hostname + "\n"));
  TRY(write_for_all_users(folder + "/hosts", hosts));
  return write_for_all_users(folder + "/resolv.conf",
                             resolver.empty() ? HostResolver::read().text : resolver);
}

}  // namespace meseta
