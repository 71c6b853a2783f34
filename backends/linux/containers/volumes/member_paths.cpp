#include "backends/linux/containers/volumes/member_paths.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/io/os/file_name.hpp"
#include "backends/linux/io/os/folder_tree.hpp"

namespace meseta {

namespace {

// Returns a volume of the task `owner` whose path the task `user` names without having the volume,
// so that `user` would get a plain folder. Returns null if there is no such volume.
const PersistentVolume* volume_missed_by(const MemberPaths& user, const MemberPaths& owner) {
  for (const PersistentVolume& volume : owner.volumes) {
    if (volume.holder == PersistentVolume::Holder::Group) continue;
    for (const std::string& source : user.sources) {
      const bool inside = path_contains(volume.target, source);
      if (!inside && !path_contains(source, volume.target)) continue;
      const auto is_there = [&](const PersistentVolume& own) {
        return path_contains(own.target, inside ? source : volume.target);
      };
      if (std::none_of(user.volumes.begin(), user.volumes.end(), is_there)) return &volume;
    }
  }
  return nullptr;
}

// Returns the folder of the records that record_in() writes. Each record is a symbolic link with
// the text ID/PATH, because a crash cannot leave a link half written.
std::string member_records_folder(const std::string& parent) {
  return parent + "/" + kMemberLinks + "/.volumes";
}

}  // namespace

MemberPaths MemberPaths::of(const ContainerConfig& container) {
  MemberPaths paths{.volumes = container.persistent, .sources = {}};
  for (PersistentVolume& volume : paths.volumes) volume.target = tidy_path(volume.target);
  for (const api::Container::Volume& volume : container.spec.volumes) {
    if (volume.from == api::Container::Volume::From::Parent)
      paths.sources.push_back(tidy_path(volume.path));
  }
  return paths;
}

MemberPaths MemberPaths::of(const ContainerPlan& plan, const std::string& parent) {
  MemberPaths paths;
  // Only the first entry for each volume is used, because that entry is at the volume's
  // container_path.
  for (const PlannedVolume& place : plan.volumes) {
    const auto same = [&](const auto& one) { return one.id == place.id && one.role == place.role; };
    if (std::none_of(paths.volumes.begin(), paths.volumes.end(), same))
      paths.volumes.push_back({.role = place.role, .id = place.id, .target = place.target});
  }
  for (const ContainerPlan::Mount& mount : plan.mounts) {
    if (mount.kind == ContainerPlan::Mount::Kind::Parent) paths.sources.push_back(mount.source);
  }
  // For a Docker container, the PARENT volumes appear in the request to the engine, as
  // "PARENT/SOURCE:TARGET:MODE" or as "PARENT/SOURCE".
  const std::string& request = plan.docker.request;
  const std::string above = container_name(parent) + "/";
  for (auto at = request.find(above); at != std::string::npos; at = request.find(above, at)) {
    at += above.size();
    const std::string source = tidy_path(request.substr(at, request.find_first_of(":\"", at) - at));
    if (!path_contains(kMemberSandboxes, source)) paths.sources.push_back(source);
  }
  return paths;
}

Result<void> MemberPaths::check_against(MemberPaths other, const std::string& name) const {
  for (const PersistentVolume& common : volumes) {
    if (common.holder != PersistentVolume::Holder::Group) continue;
    const auto same = [&](const auto& one) {
      return one.id == common.id && one.role == common.role;
    };
    const auto match = std::find_if(other.volumes.begin(), other.volumes.end(), same);
    if (match != other.volumes.end()) *match = common;
  }
  const auto refusal = [&](const PersistentVolume& volume, const std::string& why) {
    return refuse("persistent volume '" + volume.id + "' at '" + volume.target + "': " + why +
                  "; add the volume to the executor's resources");
  };
  if (const auto* const volume = volume_missed_by(*this, other)) {
    return refusal(
        *volume,
        "a sandbox_path in container.volumes refers to it, but it belongs to task '" + name + "'");
  }
  if (const auto* const volume = volume_missed_by(other, *this)) {
    return refusal(
        *volume,
        "task '" + name +
            "' refers to it by a sandbox_path, but has a plain folder instead of the volume");
  }
  return {};
}

Result<void> MemberPaths::check_against_ended(const MemberPaths& earlier) const {
  const PersistentVolume* const volume = volume_missed_by(*this, earlier);
  if (volume == nullptr) return {};
  return refuse("persistent volume '" + volume->id + "' at '" + volume->target +
                "': a sandbox_path in container.volumes refers to it, but the task that it "
                "belonged to has ended; add the volume to this task's resources");
}

void MemberPaths::add_volumes_of(const MemberPaths& task) {
  for (const PersistentVolume& volume : task.volumes) {
    if (volume.holder == PersistentVolume::Holder::Group) continue;
    const auto is_there = [&](const auto& one) { return one.target == volume.target; };
    if (std::none_of(volumes.begin(), volumes.end(), is_there)) volumes.push_back(volume);
  }
}

Result<void> MemberPaths::record_in(const std::string& parent) const {
  const std::string notes = member_records_folder(parent);
  for (const PersistentVolume& volume : volumes) {
    if (volume.holder == PersistentVolume::Holder::Group) continue;
    std::error_code error;
    std::filesystem::create_directory(notes, error);
    if (!error) {
      std::filesystem::create_symlink(volume.id + "/" + volume.target,
                                      notes + "/" + encoded_file_name(volume.target), error);
    }
    if (error && error != std::errc::file_exists) return refuse(notes + ": " + error.message());
  }
  return {};
}

MemberPaths MemberPaths::recorded_in(const std::string& parent) {
  MemberPaths paths;
  for_each_entry(member_records_folder(parent), [&](const std::string& note) {
    std::error_code error;
    const std::string text = std::filesystem::read_symlink(note, error);
    if (const std::size_t slash = text.find('/'); slash != std::string::npos)
      paths.volumes.push_back({.id = text.substr(0, slash), .target = text.substr(slash + 1)});
  });
  return paths;
}

}  // namespace meseta
