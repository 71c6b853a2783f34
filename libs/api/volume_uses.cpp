#include "api/volume_uses.hpp"

#include <filesystem>
#include <set>
#include <utility>

#include "api/codec/resources.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

template <class Info>
std::vector<VolumeUse> uses_in(const Text& payload) {
  Info info;
  std::vector<VolumeUse> uses;
  if (!info.ParsePartialFromString(payload.str())) return uses;
  for (const mesos::v1::Resource& resource : info.resources()) {
    if (!resource.disk().has_persistence()) continue;
    Repeated<mesos::v1::Resource> one;
    *one.Add() = resource;
    if (auto volume = resources(one)) {
      uses.push_back(
          {*std::move(volume), resource.disk().volume().mode() == mesos::v1::Volume::RO});
    }
  }
  return uses;
}

// Returns the normalized path with a trailing slash.
std::string volume_path_of(const std::string& path) {
  return std::filesystem::path(path + "/").lexically_normal();
}

using VolumePaths = std::set<std::string, std::less<>>;

void add_volume_paths(const Repeated<mesos::v1::Resource>& resources, VolumePaths& paths) {
  for (const mesos::v1::Resource& resource : resources) {
    if (!resource.disk().has_persistence()) continue;
    paths.insert(volume_path_of(resource.disk().volume().container_path()));
  }
}

bool is_in_one_of(const VolumePaths& paths, const std::string& folder) {
  for (std::size_t end = folder.find('/'); end != std::string::npos;
       end = folder.find('/', end + 1)) {
    if (paths.contains(std::string_view(folder).substr(0, end + 1))) return true;
  }
  return false;
}

}  // namespace

std::vector<VolumeUse> volume_uses(const TaskInfo& task) {
  return uses_in<mesos::v1::TaskInfo>(task.payload);
}

std::vector<VolumeUse> volume_uses(const ExecutorInfo& executor) {
  return uses_in<mesos::v1::ExecutorInfo>(executor.payload);
}

Result<void> check_group_volumes(const mesos::v1::Offer_Operation_LaunchGroup& group) {
  if (group.executor().type() != mesos::v1::ExecutorInfo::DEFAULT) return {};
  VolumePaths of_tasks;
  for (const auto& task : group.task_group().tasks()) add_volume_paths(task.resources(), of_tasks);
  if (of_tasks.empty()) return {};
  VolumePaths of_executor;
  add_volume_paths(group.executor().resources(), of_executor);
  for (const auto& task : group.task_group().tasks()) {
    VolumePaths own;
    add_volume_paths(task.resources(), own);
    for (const mesos::v1::Volume& volume : task.container().volumes()) {
      const auto& source = volume.source().sandbox_path();
      if (source.type() != mesos::v1::Volume::Source::SandboxPath::PARENT) continue;
      const std::string path = volume_path_of(source.path());
      if (is_in_one_of(of_tasks, path) && !is_in_one_of(own, path) &&
          !is_in_one_of(of_executor, path)) {
        return refuse("container.volumes: sandbox_path '" + source.path() +
                      "' is another task's persistent volume; expected the volume in the "
                      "executor's resources");
      }
    }
  }
  return {};
}

}  // namespace meseta::api
