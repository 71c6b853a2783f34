#include "backends/linux/containers/containerizers/docker/keeper/image_volumes.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/confined_copy.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/folder_filling.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/held_folder.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/volume_rescue.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/init/mount_points.hpp"
#include "backends/linux/containers/init/persistent_volumes.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

std::string path_of_descriptor(const Descriptor& file) {
  return "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(file.get());
}

}  // namespace

std::unexpected<Refusal> ImageVolumes::Folder::refusal(const std::string& why) const {
  if (is_subpath) return refuse("the subpath " + inner + " at " + target + ": " + why);
  return refuse("the image has a volume at " + target + ", whose files cannot be kept in " +
                mount_target + ": " + why + "; mount the data at " + target + " itself");
}

Result<void> ImageVolumes::open_subpaths(const ContainerPlan& plan) {
  for (const PlannedVolume& volume : plan.volumes) {
    if (volume.subpath.empty()) continue;
    Folder folder{
        {.target = volume.target, .inner = volume.subpath, .read_only = volume.read_only}};
    folder.is_subpath = true;
    folder.own = init::open_subpath(volume);
    if (folder.own.get() < 0) return refuse(init::subpath_error(volume));
    folders_.push_back(std::move(folder));
  }
  return {};
}

Result<void> ImageVolumes::find(const std::string& state, const std::string& request,
                                const std::vector<std::string>& targets, const ContainerPlan& plan,
                                DockerEngine& engine) {
  const auto parsed = parse_json(state);
  TRY(parsed);
  TRY(open_subpaths(plan));
  for (const CoveredFolder& covered : covered_folders(*parsed, request)) {
    if (std::ranges::count(targets, as_folder(covered.mount_target), as_folder) == 0) continue;
    Folder folder{covered};
    const std::string& source = folder.mount_source;
    const std::string& inner = folder.inner;
    const PlannedVolume* const with_subpath = init::subpath_at(plan, folder.mount_target);
    if (with_subpath != nullptr) {
      folder.mount_source = with_subpath->source();
      folder.read_only = with_subpath->read_only;
      folder.mount = init::open_subpath(*with_subpath);
    } else {
      if (geteuid() != 0 && !folder.read_only)
        return folder.refusal("the agent is not running as root");
      TRY(check_nothing_held(folder.host_path(), engine));
      // If the folder cannot be created, the following open() fails and reports the reason.
      std::error_code ignored;
      std::filesystem::create_directories(source, ignored);
      folder.mount = Descriptor(open(source.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
    }
    if (folder.mount.get() < 0) return folder.refusal(strerror(errno));
    if (const std::string copy = displaced_copy(folder.mount, inner); !copy.empty()) {
      return refuse("an earlier instance had different files at " + folder.target +
                    ", which were saved in " + copy + " next to " + folder.host_path() +
                    "; put the files that you want to keep in " + folder.host_path() +
                    ", then rename the copy");
    }
    if (!folder.read_only) Descriptor(init::make_beneath(folder.mount.get(), inner, true, 0755));
    folder.own = open_without_links(folder.mount, inner);
    if (folder.own.get() < 0 && errno == ELOOP) return folder.refusal(inner + " is a link");
    const int reason = errno;
    // If the folder is empty and in a read-only host path, the program probably needs the image's
    // own volume there, so the anonymous volume is kept.
    if (folder.read_only && !has_entries(folder.own) &&
        std::ranges::count(plan.volumes, source, &PlannedVolume::source) == 0)
      continue;
    if (folder.own.get() < 0) return folder.refusal(strerror(reason));
    folders_.push_back(std::move(folder));
  }
  return {};
}

// Copies the image's files into the folder if it is empty and writable. A folder that does not
// belong to root was prepared by someone, and is left unchanged.
Result<void> ImageVolumes::Folder::fill(const std::string& request, const ContainerPlan& plan,
                                        const std::string& draft, DockerEngine& engine) {
  struct stat about {};
  if (is_subpath || read_only || fstat(own.get(), &about) != 0 || about.st_uid != 0 ||
      has_entries(own))
    return {};
  if (mkdir(draft.c_str(), 0755) != 0 || chmod(draft.c_str(), 0755) != 0)
    return refusal(strerror(errno));
  TRY(copy_by_engine(plan, request, target, draft, engine));
  const int error = copy_into_mount(draft, mount, inner);
  remove_tree(draft);
  // ENOTEMPTY is not an error, because another container may have filled the folder first.
  if (error != 0 && error != ENOTEMPTY) return refusal(strerror(error));
  own = open_without_links(mount, inner);
  if (own.get() < 0) return refusal(strerror(errno));
  return {};
}

// The mounted paths begin with /proc/PID, and an engine in another PID namespace would find a
// different process under that pid. So each path also goes through a link that is named after the
// container, which only this process has.
Result<std::string> ImageVolumes::add_to(const std::string& request, const ContainerPlan& plan,
                                         DockerEngine& engine) {
  auto body = parse_json(request);
  TRY(body);
  const std::string path = plan.docker.record + keeper_protocol::kVolumesFolder;
  mkdir(path.c_str(), 0700);
  links_ = Descriptor(open(path.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  JsonValue& host = member_of(*body, "HostConfig", JsonValue::Kind::Object);
  for (Folder& folder : folders_) {
    TRY(folder.fill(request, plan, path + "/draft", engine));
    const std::string link = plan.docker.name + "." + std::to_string(folder.own.get());
    if (symlinkat(path_of_descriptor(folder.own).c_str(), links_.get(), link.c_str()) != 0)
      return folder.refusal(strerror(errno));
    JsonObject mount =
        bound_volume(path_of_descriptor(links_) + "/" + link, folder.target, folder.read_only);
    mount.put("VolumeOptions", "NoCopy", "true");
    auto& mounts = member_of(host, "Mounts", JsonValue::Kind::Array).items;
    std::erase_if(mounts,
                  [&](const JsonValue& one) { return value_at(one, "Target") == folder.target; });
    mounts.push_back(*parse_json(mount.text()));
  }
  return compact(*body);
}

Result<void> ImageVolumes::check(int pid) const {
  for (const Folder& folder : folders_) {
    const std::string path =
        (std::filesystem::path("/proc") / std::to_string(pid) / "root").string() + folder.target;
    struct stat wanted {};
    struct stat mounted {};
    if (fstat(folder.own.get(), &wanted) == 0 && stat(path.c_str(), &mounted) == 0 &&
        (wanted.st_dev != mounted.st_dev || wanted.st_ino != mounted.st_ino))
      return folder.refusal("the Docker engine mounted a different folder there");
  }
  return {};
}

}  // namespace meseta::docker
