#include "backends/linux/containers/secrets/container_secrets.hpp"

#include <linux/magic.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <sstream>
#include <utility>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/secrets/secret_reader.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr const char* kHealthCommandFile = "health_command";

// Returns the zero-terminated strings in the container's secret file `name`. `task` is the path of
// the TaskFolder.
std::vector<std::string> texts_in_secret_file(const std::string& task, const std::string& name) {
  const std::string folder = InitFolder(task).plan().secrets;
  struct stat about {};
  std::vector<std::string> texts;
  // Check the owner, because another user can have created a folder of this name if the container
  // has just ended.
  if (lstat(folder.c_str(), &about) != 0 || about.st_uid != geteuid()) return texts;
  std::istringstream all(read_file(folder + "/" + name).value_or(""));
  for (std::string text; std::getline(all, text, '\0');) texts.push_back(text);
  return texts;
}

const char* field_of_check(CheckPurpose purpose) {
  return purpose == CheckPurpose::Health ? "health_check" : "check";
}

// Creates a symbolic link to the secret `file` at `target` in the sandbox. This replaces a mount
// for an agent that is not root, where the sandbox belongs to the agent's user.
Result<void> link_secret(const std::string& file, const std::string& sandbox,
                         const std::filesystem::path& target) {
  if (target.is_absolute()) {
    return refuse(
        "a secret at an absolute container_path needs an agent that runs as root; use a path in "
        "the sandbox");
  }
  if (!target.has_filename() || target.native().find('\0') != std::string::npos ||
      std::count(target.begin(), target.end(), "..") > 0) {
    return refuse("container_path: expected a file path that does not contain '..'");
  }
  std::error_code error;
  std::filesystem::create_directories((sandbox / target).parent_path(), error);
  if (!error) std::filesystem::create_symlink(file, sandbox / target, error);
  if (error) return refuse("container_path: " + error.message());
  return {};
}

struct SecretPlanner {
  SecretReader reader;
  const std::string& tmpfs;
  SecretFiles planned;

  // Adds `file` to the planned files, and returns its path. The folder gets a random name, because
  // all users can write to the tmpfs and none may know the name in advance.
  std::string add(SecretFiles::File file) {
    if (planned.folder.empty()) planned.folder = tmpfs + "/meseta-secrets-" + new_secret();
    return planned.folder + "/" + planned.files.emplace_back(std::move(file)).name;
  }

  Result<void> add_check(CheckPurpose purpose, const api::SecretVariables& secrets) {
    if (secrets.empty()) return {};
    std::vector<std::string> variables;
    SecretFiles::File file{.name = field_of_check(purpose)};
    if (const auto read = reader.add_variables(secrets, variables); !read)
      return refuse(file.name + ": " + read.error().message);
    for (const std::string& variable : variables) file.content += variable + '\0';
    add(std::move(file));
    return {};
  }

  void add_health_command(const std::vector<std::string>& argv) {
    // The task can run without this file. Its health check then fails only after a restart of the
    // agent.
    if (argv.empty() || !check_secrets_tmpfs(tmpfs)) return;
    SecretFiles::File file{.name = kHealthCommandFile};
    for (const std::string& word : argv) file.content += word + '\0';
    add(std::move(file));
  }

  Result<void> add_login(const api::Secret& login) {
    if (login.kind == api::Secret::Kind::None) return {};
    auto config = reader.text(login);
    if (!config) return refuse("image.docker.config: " + config.error().message);
    if (!config->empty()) add({.name = kSecretLogin, .content = *std::move(config)});
    return {};
  }

  // Combines the secret volumes at or below `target` into one read-only mount, which replaces them
  // in `volumes`. See api::kMountLabel.
  Result<void> add_mount(const std::string& target, std::vector<api::Container::Volume>& volumes) {
    constexpr std::ptrdiff_t kDepthMax = 32;
    const auto is_part = [&](const api::Container::Volume& one) {
      return one.from == api::Container::Volume::From::Secret && path_contains(target, one.target);
    };
    const auto first = std::ranges::find_if(volumes, is_part);
    if (first == volumes.end()) return {};
    const std::string name = "volume-" + std::to_string(planned.files.size());
    for (const api::Container::Volume& part : volumes) {
      if (!is_part(part)) continue;
      const std::string path = name + part.target.substr(target.size());
      if (!is_plain_path(path) || std::ranges::count(path, '/') > kDepthMax)
        return refuse("expected paths that do not contain '..' and are at most 32 folders deep");
      auto content = reader.bytes(part.secret);
      TRY(content);
      const bool runs = content->starts_with("#!") || content->starts_with("\177ELF");
      add({.name = path, .content = *std::move(content), .mode = runs ? 0555U : 0444U});
    }
    first->from = api::Container::Volume::From::Provided;
    first->path = planned.folder + "/" + name;
    first->target = target;
    first->read_only = true;
    std::erase_if(volumes, is_part);
    return {};
  }

  // Adds the file for one secret volume. If the volume is provided as a link instead of a mount,
  // its kind stays Secret, so that the caller removes it from the volumes.
  Result<void> add_volume(const ContainerConfig& container, api::Container::Volume& volume) {
    auto content = reader.bytes(volume.secret);
    TRY(content);
    volume.path = add({.name = "volume-" + std::to_string(planned.files.size()),
                       .content = *std::move(content),
                       .mode = volume.read_only ? 0444U : 0644U});
    if (geteuid() != 0 && container.spec.type != api::Container::Type::Docker) {
      return link_secret(volume.path, container.working_sandbox(), volume.target);
    }
    volume.from = api::Container::Volume::From::Provided;
    return {};
  }
};

bool write_secret(const std::string& folder, const SecretFiles::File& secret,
                  const std::optional<Owner>& owner) {
  for (std::size_t end = 0; (end = secret.name.find('/', end + 1)) != std::string::npos;) {
    const std::string inner = folder + "/" + secret.name.substr(0, end);
    if (mkdir(inner.c_str(), 0755) == 0) chmod(inner.c_str(), 0755);
  }
  const Descriptor file(
      open((folder + "/" + secret.name).c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (file.get() < 0) return false;
  errno = ENOSPC;  // A short write does not set errno, so it is reported as a lack of space.
  return write(file.get(), secret.content.data(), secret.content.size()) ==
             std::ssize(secret.content) &&
         fchmod(file.get(), secret.mode) == 0 &&
         (!owner || fchown(file.get(), owner->uid, owner->gid) == 0);
}

}  // namespace

Result<SecretFiles> resolve_secrets(const SandboxOptions& options, const std::string& role,
                                    ContainerConfig& container, api::Command& command) {
  SecretPlanner planner{SecretReader(options.secret_resolver.get(), role), options.secrets_tmpfs};
  const std::size_t plain = command.environment.size();
  TRY(planner.reader.add_variables(command.secrets, command.environment));
  TRY(planner.add_check(CheckPurpose::Health, command.health_secrets));
  TRY(planner.add_check(CheckPurpose::Status, command.check_secrets));
  planner.add_health_command(command.secret_health_argv);
  TRY(planner.add_login(container.spec.docker.login));
  std::vector<std::string> mounts = container.spec.mounts;
  // Handle inner mounts first, so that an outer mount does not take their files.
  std::ranges::sort(mounts, std::greater());
  for (const std::string& target : mounts) {
    const auto added = planner.add_mount(target, container.spec.volumes);
    if (!added) return refuse("mount " + target + ": " + added.error().message);
  }
  const auto is_secret = [](const api::Container::Volume& volume) {
    return volume.from == api::Container::Volume::From::Secret;
  };
  for (api::Container::Volume& volume : container.spec.volumes) {
    if (!is_secret(volume)) continue;
    const auto added = planner.add_volume(container, volume);
    if (!added) return refuse("volume " + volume.target + ": " + added.error().message);
  }
  std::erase_if(container.spec.volumes, is_secret);
  container.has_secrets = command.environment.size() > plain || !planner.planned.files.empty();
  return std::move(planner.planned);
}

void hide_secrets_folder(const std::string& folder, const ContainerConfig& container,
                         ContainerPlan& plan) {
  if (folder.empty() || (plan.namespaces & CLONE_NEWNS) == 0) return;
  if (!plan.layers.empty() || !plan.pull_command.empty() || !plan.docker.socket.empty()) return;
  if (container.owner && container.owner->uid != 0) return;
  std::error_code error;
  const std::string real = std::filesystem::canonical(folder, error).string();
  if (error ||
      std::filesystem::canonical(container.sandbox, error).native().starts_with(real + "/"))
    return;
  plan.mounts.insert(
      plan.mounts.begin(),
      {.kind = ContainerPlan::Mount::Kind::Memory, .read_only = true, .target = real});
}

Result<void> check_secrets_tmpfs(const std::string& folder) {
  struct statfs about {};
  const bool found = statfs(folder.c_str(), &about) == 0;
  if (found && (about.f_type == TMPFS_MAGIC || about.f_type == RAMFS_MAGIC)) return {};
  const std::string why = found ? "expected a folder on a tmpfs or a ramfs" : strerror(errno);
  return refuse("--secrets-tmpfs: " + folder + ": " + why);
}

Result<void> write_secret_files(const SecretFiles& secrets, const std::optional<Owner>& owner) {
  if (secrets.folder.empty()) return {};
  const std::string tmpfs = secrets.folder.substr(0, secrets.folder.rfind('/'));
  TRY(check_secrets_tmpfs(tmpfs));
  const auto written = [&](const auto& file) { return write_secret(secrets.folder, file, owner); };
  if (mkdir(secrets.folder.c_str(), 0700) != 0 ||
      !std::all_of(secrets.files.begin(), secrets.files.end(), written)) {
    return refuse("--secrets-tmpfs: cannot write to " + tmpfs + ": " + strerror(errno));
  }
  return {};
}

void add_check_secrets(const std::string& task, CheckPurpose purpose,
                       std::vector<std::string>& environment) {
  for (std::string& variable : texts_in_secret_file(task, field_of_check(purpose)))
    environment.push_back(std::move(variable));
}

std::vector<std::string> secret_health_argv(const std::string& task) {
  return texts_in_secret_file(task, kHealthCommandFile);
}

}  // namespace meseta
