#include "api/group_container.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace meseta::api {

namespace {

// Returns the normalized path with one trailing slash, so that a folder's path is a prefix of the
// paths inside the folder.
std::string as_folder(const std::string& path) {
  return std::filesystem::path(path + "/").lexically_normal().string();
}

// Resolves the task's PARENT volumes. If such a volume refers to a path at which the executor has a
// volume, it gets the source of the executor's volume.
void resolve_parent_volumes(const std::vector<Container::Volume>& of_executor, Container& task) {
  using From = Container::Volume::From;
  for (Container::Volume& volume : task.volumes) {
    if (volume.from != From::Parent) continue;
    const std::string path = as_folder(volume.path);
    const Container::Volume* inner = nullptr;
    std::size_t length = 0;
    for (const Container::Volume& each : of_executor) {
      const std::string target = as_folder(each.target);
      if (target.starts_with('/') || !path.starts_with(target) || target.size() < length) continue;
      inner = &each;
      length = target.size();
    }
    if (inner == nullptr) continue;
    Container::Volume reached = *inner;
    if (length < path.size()) {
      if (reached.from != From::Host && reached.from != From::Parent) {
        task.problem = "container.volumes.source.sandbox_path: '" + volume.path +
                       "': expected the path of the executor's whole volume, '" + inner->target +
                       "'";
      }
      reached.path += path.substr(length - 1, path.size() - length);
    }
    reached.target = volume.target;
    reached.read_only |= volume.read_only;
    volume = std::move(reached);
  }
}

// Copies from `second` each setting that `first` does not have.
void copy_missing_settings(const Container& second, Container& first) {
  if (first.image.empty() && !second.image.empty()) {
    first.type = second.type;
    first.image = second.image;
    first.appc = second.appc;
    first.docker = second.docker;
  }
  if (first.hostname.empty()) first.hostname = second.hostname;
  for (const Container::Volume& volume : second.volumes) {
    const auto same = [&](const auto& own) {
      return as_folder(own.target) == as_folder(volume.target);
    };
    if (std::none_of(first.volumes.begin(), first.volumes.end(), same)) {
      first.volumes.push_back(volume);
    }
  }
  for (const Container::Limit& limit : second.limits) {
    const auto same = [&](const auto& own) { return own.name == limit.name; };
    if (std::none_of(first.limits.begin(), first.limits.end(), same)) first.limits.push_back(limit);
  }
  if (!first.capabilities && !first.bounding) first.capabilities = second.capabilities;
  if (!first.bounding) first.bounding = second.bounding;
  if (first.seccomp.empty() && !first.seccomp_unconfined) {
    first.seccomp = second.seccomp;
    first.seccomp_unconfined = second.seccomp_unconfined;
  }
  if (first.shared_memory == 0 && !first.share_ipc_namespace) {
    first.shared_memory = second.shared_memory;
  }
  first.own_pid_namespace |= second.own_pid_namespace;
  first.own_ipc_namespace |= second.own_ipc_namespace;
  if (first.networks.empty()) first.networks = second.networks;
  first.maps_ports |= second.maps_ports;
  if (!first.terminal) first.terminal = second.terminal;
  if (first.problem.empty()) first.problem = second.problem;
}

}  // namespace

void inherit(const Container& executor, bool described, Container& task) {
  using From = Container::Volume::From;
  Container group = executor;
  for (Container::Volume& volume : group.volumes) {
    if (volume.from == From::Sandbox) volume.from = From::Parent;
  }
  resolve_parent_volumes(group.volumes, task);
  std::erase_if(group.volumes, [](const auto& volume) { return !volume.target.starts_with('/'); });
  // Tasks do not inherit the sharing of the agent's namespaces from their executor.
  group.share_pid_namespace = false;
  group.share_ipc_namespace = false;
  const bool shares = !executor.networks.empty() && (!described || task.networks.empty());
  if (shares && !described) task.hostname.clear();
  if (!described) std::swap(group, task);
  copy_missing_settings(group, task);
  task.shares_networks = shares;
  task.executor_hostname = executor.hostname;
}

}  // namespace meseta::api
