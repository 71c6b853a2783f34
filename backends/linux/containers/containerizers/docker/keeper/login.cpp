#include "backends/linux/containers/containerizers/docker/keeper/login.hpp"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include "backends/linux/containers/common/credential_helper.hpp"
#include "backends/linux/containers/common/secret_files.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/task_user.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

// The maximum size of a Docker configuration, in bytes.
constexpr std::size_t kTextMax = 1'000'000;

// Returns the content of the file at `path`, or an empty string if the file cannot be read.
std::string text_at(const std::string& path) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  if (file.get() < 0) return "";
  std::string text(kTextMax, '\0');
  const ssize_t size = pread(file.get(), text.data(), text.size(), 0);
  return text.substr(0, size < 0 ? 0 : static_cast<std::size_t>(size));
}

}  // namespace

Result<RegistryLogin> login_for(const std::string& registry, const ContainerPlan& plan,
                                const init::Ids& owner, WaitLimit wait_limit) {
  // Any credential helper that the task's configuration names is ignored.
  if (!plan.secrets.empty()) {
    auto own = find_login(text_at(plan.secrets + "/" + kSecretLogin), registry);
    if (!own || !own->empty()) return own;
  }
  for (const char* const path : {".docker/config.json", ".dockercfg"}) {
    // Read the file as the task's user, because it can be a link to another user's logins.
    const std::string text = TaskUser(owner, wait_limit).read(path, kTextMax).value_or("");
    // A malformed file is ignored, as Docker does.
    if (auto own = find_login(text, registry); own && !own->empty()) return own;
  }
  const std::string& config = plan.docker.config;
  auto login = find_login(config.starts_with('/') ? text_at(config) : config, registry);
  TRY(login);
  return ask_credential_helper(*login, registry, plan.pull_variables,
                               [&](int process) { return wait_limit.await(process, POLLIN); });
}

}  // namespace meseta::docker
