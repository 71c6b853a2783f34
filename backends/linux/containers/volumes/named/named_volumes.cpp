#include "backends/linux/containers/volumes/named/named_volumes.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <mutex>
#include <set>
#include <sstream>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

namespace {

constexpr std::size_t kVolumeNameMax = 255;
constexpr const char* kVolumeNameRule =
    "up to 255 letters, digits, '_', '.' and '-', beginning with a letter or a digit";

bool is_plain_volume_name(const std::string& name) {
  const auto letter = [](unsigned char each) { return std::isalnum(each) != 0; };
  return !name.empty() && name.size() <= kVolumeNameMax &&
         letter(static_cast<unsigned char>(name.front())) &&
         std::all_of(name.begin(), name.end(), [&](unsigned char each) {
           return letter(each) || each == '_' || each == '.' || each == '-';
         });
}

// Returns true if `name` may be passed to a plugin. Most characters are allowed, because some
// plugins take a server's path or options as the name. `..` is refused, because other plugins use
// the name as a path without checking it.
bool is_plugin_volume_name(const std::string& name) {
  return !name.empty() && name.size() <= kVolumeNameMax && !name.starts_with('.') &&
         (name + "/").find("/../") == std::string::npos &&
         std::all_of(name.begin(), name.end(), [](char each) { return ' ' < each && each <= '~'; });
}

bool has_agent_rights(const ContainerConfig& container) {
  return !container.owner || container.owner->uid == 0;
}

// Checks the driver options of `volume`. Tasks that are not root may use only the options that the
// operator allows, because a driver runs as root and options can make it mount any folder or
// device.
Result<void> check_driver_options(const api::Container::Volume& volume, bool root,
                                  const NamedVolumeOptions& options) {
  std::set<std::string> keys;
  for (const auto& [key, value] : volume.driver_options) {
    const std::string field = "driver_options: '" + key + "' ";
    if (!keys.insert(key).second) return refuse(field + "is given twice");
    if (volume.path.starts_with('/'))
      return refuse(field + "cannot be used when the volume's name is a path");
    const bool listed =
        key.find(',') == std::string::npos &&
        ("," + options.user_options + ",").find("," + key + ",") != std::string::npos;
    if (!root && !listed) {
      return refuse(field +
                    "needs a task that runs as root, or an entry in --docker-volume-user-options");
    }
  }
  return {};
}

Result<void> extract_named_volume(api::Container::Volume& volume, const ContainerConfig& container,
                                  const NamedVolumeOptions& options, NamedVolumes& taken) {
  const bool root = has_agent_rights(container);
  if (volume.path.empty()) return refuse("name: must not be empty");
  TRY(check_driver_options(volume, root, options));
  if (container.spec.type == api::Container::Type::Docker) return {};
  // An absolute path is a host path regardless of the driver, as in `docker run --volume`.
  if (volume.path.starts_with('/')) {
    volume.from = api::Container::Volume::From::Host;
    return {};
  }
  const bool local = volume.driver.empty() || volume.driver == "local";
  if (root && !local ? !is_plugin_volume_name(volume.path) : !is_plain_volume_name(volume.path)) {
    return refuse("name: '" + volume.path + "': expected an absolute path, or " + kVolumeNameRule);
  }
  const std::string all = named_volumes_in(container.work);
  if (local) {
    if (!volume.driver_options.empty()) {
      return refuse("driver_options: '" + volume.driver_options.front().first +
                    "': the local driver supports options only in Docker containers; mount the "
                    "file system on the agent's machine and use host_path");
    }
    taken.local.push_back(volume.path);
    volume.path = all + "/local/" + volume.path + "/data";
  } else {
    if (!is_plain_volume_name(volume.driver)) {
      return refuse("driver: '" + volume.driver + "': expected " + kVolumeNameRule);
    }
    taken.plugins.push_back({volume, all + "/plugin/" + std::to_string(taken.plugins.size())});
    volume.path = taken.plugins.back().source;
  }
  volume.from = api::Container::Volume::From::Provided;
  return {};
}

// Checks that `role` is listed in the volume's file of roles at `path`. The first task that uses
// the volume creates the file with its own role. A root task is always admitted, because it could
// mount the folder by its path anyway.
Result<void> admit_to_volume(const std::string& path, const std::string& role, bool root) {
  static std::mutex first;
  const std::lock_guard lock(first);
  std::error_code error;
  if (!std::filesystem::exists(path, error) && !error) return write_durably(path, role + "\n");
  if (root) return {};
  std::istringstream roles(utf8_text(read_file(path).value_or("")));
  for (std::string each; roles >> each;) {
    if (each == role) return {};
  }
  return refuse("the volume belongs to another role; choose another name, or add '" + role +
                "' to " + path);
}

std::uint64_t mount_of(const std::string& path) {
  struct statx about {};
  if (statx(AT_FDCWD, path.c_str(), 0, STATX_MNT_ID, &about) != 0) return 0;
  return (about.stx_mask & STATX_MNT_ID) != 0 ? about.stx_mnt_id
                                              : makedev(about.stx_dev_major, about.stx_dev_minor);
}

// Fails if the volume was on a separate disk that is not mounted at the moment, because the volume
// would silently start out empty. Records the separate disk when it is first seen.
Result<void> check_disk_of(const std::string& work, const std::string& name) {
  const std::string all = named_volumes_in(work);
  const std::string note = all + "/on_disks/" + name;
  std::error_code error;
  const bool is_noted = std::filesystem::exists(note, error);
  if (mount_of(all + "/local/" + name) == mount_of(all)) {
    if (!is_noted) return {};
    return refuse("its disk is not mounted; mount it, or remove " + note +
                  " to start with an empty volume");
  }
  if (is_noted) return {};
  TRY(make_in_named_volumes(work, "on_disks"));
  return write_durably(note, "");
}

}  // namespace

Result<NamedVolumes> NamedVolumes::extract_from(ContainerConfig& container,
                                                const NamedVolumeOptions& options) {
  NamedVolumes taken;
  for (api::Container::Volume& volume : container.spec.volumes) {
    if (volume.from != api::Container::Volume::From::Docker) continue;
    if (const auto done = extract_named_volume(volume, container, options, taken); !done) {
      return refuse("volume " + volume.target + ": docker_volume." + done.error().message);
    }
  }
  return taken;
}

Result<void> NamedVolumes::make_local(const ContainerConfig& container, const std::string& role,
                                      ContainerPlan& plan) const {
  for (const std::string& name : local) {
    const std::string folder = named_volumes_in(container.work) + "/local/" + name;
    auto created = make_in_named_volumes(container.work, "local/" + name);
    if (created) created = check_disk_of(container.work, name);
    if (created)
      created = admit_to_volume(folder + "/roles", role.empty() ? "*" : role,
                                has_agent_rights(container));
    if (!created) return refuse("docker_volume '" + name + "': " + created.error().message);
    plan.local_volumes.push_back(folder + "/data");
  }
  return {};
}

void NamedVolumes::plan_mounted(const std::vector<std::string>& folders,
                                const NamedVolumeOptions& options, ContainerPlan& plan) const {
  for (ContainerPlan::Mount& mount : plan.mounts) {
    if (mount.kind != ContainerPlan::Mount::Kind::Provided) continue;
    for (std::size_t i = 0; i < plugins.size(); ++i) {
      if (mount.source == plugins[i].source) mount.source = folders.at(i);
    }
  }
  if (options.chown) plan.chowned_volumes = folders;
}

// The path is made canonical, because a plan must not contain `..`. Removing `..` as text would be
// wrong if it follows a symbolic link.
std::string named_volumes_in(const std::string& work) {
  std::error_code error;
  const std::filesystem::path real = std::filesystem::canonical(work, error);
  return (error ? work : real.string()) + "/named_volumes";
}

Result<void> make_in_named_volumes(const std::string& work, const std::string& path) {
  const std::string all = named_volumes_in(work);
  std::error_code error;
  std::filesystem::create_directories(all, error);
  if (!error) std::filesystem::permissions(all, std::filesystem::perms::owner_all, error);
  if (!error) std::filesystem::create_directories(all + "/" + path, error);
  if (error) return refuse(all + "/" + path + ": " + error.message());
  return {};
}

}  // namespace meseta
