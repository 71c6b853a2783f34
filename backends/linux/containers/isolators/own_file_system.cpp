#include "backends/linux/containers/isolators/own_file_system.hpp"

#include <sched.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/isolators/pid_namespace.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

using MountKind = ContainerPlan::Mount::Kind;

// The path of the sandbox in a container with an image, which Mesos tasks expect.
constexpr const char* kSandbox = "/mnt/mesos/sandbox";
constexpr std::size_t kLayersMax = 125;  // The most layers that an image can have, as in Docker.
// The maximum size of the logins in bytes. They are passed in an environment variable, which the
// kernel limits to 128 KiB.
constexpr std::size_t kLoginsMax = 100'000;

// Files that a container needs to resolve host names.
constexpr const char* kNameFiles[]{"/etc/resolv.conf", "/etc/hosts"};

// Returns true if `name` is the name of a single directory entry, and not a path.
bool is_name(std::string_view name) {
  return !name.empty() && name != "." && name != ".." && name.find('/') == std::string_view::npos;
}

// Returns true if the file at `path` is a tar archive, which has the mark "ustar" in its first
// header.
bool is_archive(const std::string& path) {
  constexpr std::string_view kMark = "ustar";
  constexpr std::streamoff kPlace = 257;
  std::ifstream file(path, std::ios::binary);
  std::string mark(kMark.size(), '\0');
  file.seekg(kPlace);
  file.read(mark.data(), static_cast<std::streamsize>(mark.size()));
  return file && mark == kMark;
}

// Returns the registry logins from --docker-config. `config` is either the JSON configuration
// itself or the path of a file that contains it.
Result<std::string> logins_of(const std::string& config) {
  std::string logins = config;
  if (!config.empty() && config.find('{') == std::string::npos) {
    auto text = read_file(config);
    if (!text) return refuse("--docker-config: " + config + ": cannot be read");
    logins = *std::move(text);
  }
  if (logins.size() <= kLoginsMax) return logins;
  return refuse("--docker-config: larger than " + std::to_string(kLoginsMax) + " bytes");
}

}  // namespace

// The images folder is made absolute, because containers are created in a different working folder.
OwnFileSystem::OwnFileSystem(const ImageOptions& images) : images_(images) {
  if (!images.folder.empty()) images_.folder = std::filesystem::absolute(images.folder).string();
}

Result<void> OwnFileSystem::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  const api::Container& wants = container.spec;
  if (wants.image.empty()) return shared_.prepare(container, plan);
  auto layers = layers_of(wants.image);
  TRY(layers);
  if (*layers) {
    plan.layers = **std::move(layers);
  } else
    TRY(plan_pull(wants, plan));
  plan.scratch = container.sandbox + ".root";
  plan.namespaces |= CLONE_NEWNS | CLONE_NEWUTS;
  // The container needs its own PID namespace, because /proc/PID/root of a host process would lead
  // to the host's root.
  PidNamespace::plan_namespace(container, plan);
  mount_once({.kind = MountKind::Proc, .target = "/proc"}, plan);
  mount_once({.kind = MountKind::Sys, .target = "/sys"}, plan);
  // /dev must be the first mount. Otherwise it would hide the /dev/shm of `namespaces/ipc`.
  plan.mounts.insert(plan.mounts.begin(), {.kind = MountKind::Devices, .target = "/dev"});
  mount_once({.kind = MountKind::Memory, .target = "/dev/shm"}, plan);
  for (const char* const file : kNameFiles) {
    if (access(file, R_OK) != 0) continue;
    plan.mounts.push_back(
        {.kind = MountKind::Agent, .read_only = true, .source = file, .target = file});
  }
  plan.network.extra_hosts = wants.extra_hosts;
  plan.network.resolver = wants.resolver;
  plan.mounts.push_back({.kind = MountKind::Sandbox, .source = ".", .target = kSandbox});
  plan.folder = kSandbox;
  plan.image.folder = wants.working_folder;
  plan.read_only_root = wants.read_only;
  if (!wants.image_user.empty() && plan.pull_command.empty())
    return refuse(
        "image_user: an unpacked image has no configuration to read the user from; use an image "
        "archive");
  return add_volumes(container, plan);
}

Result<std::optional<std::vector<std::string>>> OwnFileSystem::layers_of(
    const std::string& image) const {
  if (images_.folder.empty() || !is_name(image)) return std::nullopt;
  const std::string path = images_.folder + "/" + image;
  std::error_code error;
  if (std::filesystem::is_directory(path, error)) {
    if (std::filesystem::exists(path + "/oci-layout", error)) return std::nullopt;
    return std::vector<std::string>{path};
  }
  if (!std::filesystem::exists(path, error) || is_archive(path)) return std::nullopt;
  std::ifstream file(path);
  std::vector<std::string> layers;
  for (std::string name; std::getline(file, name);) {
    if (layers.size() == kLayersMax) {
      return refuse(path + ": an image can have at most " + std::to_string(kLayersMax) +
                    " layers; expected one line for each layer");
    }
    if (!is_name(name) || !std::filesystem::is_directory(images_.folder + "/" + name, error)) {
      return refuse(path + ":" + std::to_string(layers.size() + 1) +
                    ": expected the name of a folder in " + images_.folder);
    }
    layers.push_back(images_.folder + "/" + name);
  }
  if (layers.empty()) return refuse(path + ": expected folder names, one per line");
  return layers;
}

// Plans the meseta-pull command for the image. InitStart later adds the folder of the program and
// the folder of the image store.
Result<void> OwnFileSystem::plan_pull(const api::Container& wants, ContainerPlan& plan) const {
  if (wants.appc) return refuse("no such image in --images-dir: " + wants.image);
  TRY(parse_image_reference(wants.image, images_.registry));
  plan.pull_command = {"meseta-pull", "--registry", images_.registry};
  if (!images_.folder.empty()) {
    plan.pull_command.insert(plan.pull_command.end(), {"--images-dir", images_.folder});
  }
  if (wants.docker.force_pull) plan.pull_command.emplace_back("--force");
  if (wants.ignores_image_user) plan.pull_command.emplace_back("--as-root");
  if (!wants.image_user.empty()) plan.pull_command.push_back("--user=" + wants.image_user);
  plan.pull_command.push_back(wants.image);
  const auto logins = logins_of(images_.logins);
  TRY(logins);
  if (logins->empty()) return {};
  plan.pull_variables.push_back("DOCKER_AUTH_CONFIG=" + *logins);
  for (const char* const name : {"PATH", "HOME"}) {  // Credential helpers need PATH and HOME.
    if (const char* const value = std::getenv(name))
      plan.pull_variables.push_back(std::string(name) + "=" + value);
  }
  return {};
}

}  // namespace meseta
