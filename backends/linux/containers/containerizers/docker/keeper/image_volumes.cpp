#include "backends/linux/containers/containerizers/docker/keeper/image_volumes.hpp"

#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <map>

#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/folder_filling.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"
#include "backends/linux/containers/init/folder_copy.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/mount_points.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

// Returns the path in its normal form, with a slash at its end.
std::string as_folder(const std::string& path) {
  return std::filesystem::path("/" + path + "/").lexically_normal();
}

std::string path_of_descriptor(const Descriptor& file) {
  return "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(file.get());
}

bool has_entries(const Descriptor& folder) {
  const auto names = init::names_in(folder.get(), ".", 1);
  return names && !names->empty();
}

// A folder with files appears as a whole or not at all. Another container may have been faster.
bool copy_at_once(const Descriptor& from, const std::string& to) {
  const std::string draft = has_entries(from) ? to + ".draft-" + std::to_string(getpid()) : to;
  if (draft != to && mkdir(draft.c_str(), 0700) != 0) return false;
  const Descriptor folder(open(draft.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  const bool is_copied = init::copy_folder(from.get(), folder.get(), {.uid = 0});
  if (draft == to) return is_copied;
  if (is_copied && rename(draft.c_str(), to.c_str()) == 0) return true;
  const int reason = errno;
  remove_tree(draft);
  errno = reason;
  return reason == ENOTEMPTY;
}

// A child process copies with `root` as its root, so a link that another container plants meanwhile
// cannot lead out of the mount. Returns the error number, or 0.
int copy_within(const Descriptor& root, const Descriptor& from, const std::string& to) {
  const pid_t child = fork();
  if (child == 0) {
    const bool is_copied = fchdir(root.get()) == 0 && chroot(".") == 0 && copy_at_once(from, to);
    _exit(is_copied ? 0 : std::max(errno, 1));
  }
  int status = 0;
  if (child < 0 || waitpid(child, &status, 0) != child) return errno;
  return WIFEXITED(status) ? WEXITSTATUS(status) : EINTR;
}

Descriptor open_without_links(const Descriptor& mount, const std::string& inner) {
  return Descriptor(
      init::open_beneath(mount.get(), inner.c_str(), O_RDONLY | O_DIRECTORY, RESOLVE_NO_SYMLINKS));
}

}  // namespace

tl::unexpected<Refusal> ImageVolumes::Folder::refusal(const std::string& why) const {
  return refuse("the image has a volume at " + target + ", whose files cannot be kept in " +
                mount_target + ": " + why + "; mount the data at " + target + " itself");
}

Result<void> ImageVolumes::find(const std::string& state, const std::string& request,
                                const std::vector<std::string>& targets,
                                const ContainerPlan& plan) {
  const auto parsed = parse_json(state);
  TRY(parsed);
  const JsonValue* const mounts = parsed->find("Mounts");
  if (mounts == nullptr) return {};
  std::map<std::string, const JsonValue*> requested;
  std::vector<std::string> anonymous;
  for (const JsonValue& mount : mounts->items) {
    const std::string target = as_folder(value_at(mount, "Destination"));
    if (value_at(mount, "Type") == "volume" &&
        request.find(value_at(mount, "Name")) == std::string::npos) {
      anonymous.push_back(target);
    } else {
      requested[target] = &mount;
    }
  }
  for (const std::string& path : anonymous) {
    const auto innermost = std::find_if(requested.rbegin(), requested.rend(), [&](const auto& one) {
      return path.starts_with(one.first);
    });
    if (innermost == requested.rend() || path == innermost->first ||
        std::ranges::count(targets, innermost->first, as_folder) == 0)
      continue;
    const std::string source = value_at(*innermost->second, "Source");
    Folder folder{.target = path.substr(0, path.size() - 1),
                  .mount_target = value_at(*innermost->second, "Destination"),
                  .read_only = value_at(*innermost->second, "RW") != "true"};
    if (geteuid() != 0 && !folder.read_only) return folder.refusal("the agent is not root");
    const std::string& inner = folder.inner = folder.target.substr(innermost->first.size());
    std::error_code ignored;  // The next call reports the reason.
    std::filesystem::create_directories(source, ignored);
    folder.mount = Descriptor(open(source.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
    if (folder.mount.get() < 0) return folder.refusal(strerror(errno));
    if (!folder.read_only) Descriptor(init::make_beneath(folder.mount.get(), inner, true, 0755));
    folder.own = open_without_links(folder.mount, inner);
    if (folder.own.get() < 0 && errno == ELOOP) return folder.refusal(inner + " is a link");
    const int reason = errno;
    // In an empty part of a read-only host path, the program probably wants its own volume.
    if (folder.read_only && !has_entries(folder.own) &&
        std::ranges::count(plan.volumes, source, &PlannedVolume::source) == 0)
      continue;
    if (folder.own.get() < 0) return folder.refusal(strerror(reason));
    folders_.push_back(std::move(folder));
  }
  return {};
}

// A folder that another user than root owns was prepared by someone, and stays as it is.
Result<void> ImageVolumes::Folder::fill(const std::string& request, const ContainerPlan& plan,
                                        const std::string& draft, DockerEngine& engine) {
  struct stat about {};
  if (read_only || fstat(own.get(), &about) != 0 || about.st_uid != 0 || has_entries(own))
    return {};
  if (mkdir(draft.c_str(), 0755) != 0 || chmod(draft.c_str(), 0755) != 0)
    return refusal(strerror(errno));
  TRY(copy_by_engine(plan, request, target, draft, engine));
  const int error = copy_within(
      mount, Descriptor(open(draft.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)), inner);
  remove_tree(draft);
  if (error != 0) return refusal(strerror(error));
  own = open_without_links(mount, inner);
  if (own.get() < 0) return refusal(strerror(errno));
  return {};
}

// An engine in another PID namespace would find another process under this number. So the path also
// has a link with the name of the container, which only this process has.
Result<std::string> ImageVolumes::add_to(const std::string& request, const ContainerPlan& plan,
                                         DockerEngine& engine) {
  auto body = parse_json(request);
  TRY(body);
  const std::string path = plan.docker.record + ".volumes";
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
    member_of(host, "Mounts", JsonValue::Kind::Array).items.push_back(*parse_json(mount.text()));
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
      return folder.refusal("the engine has mounted another folder there");
  }
  return {};
}

}  // namespace meseta::docker
