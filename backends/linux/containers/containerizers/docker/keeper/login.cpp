#include "backends/linux/containers/containerizers/docker/keeper/login.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <vector>

#include "backends/linux/containers/common/secret_files.hpp"
#include "backends/linux/containers/containerizers/docker/image.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/task_user.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/pointers.hpp"
#include "engine/base/try.hpp"
#include "text/base64.hpp"

namespace meseta::docker {

namespace {

constexpr std::size_t kTextMax = 1'000'000;  // Bytes of a configuration or of a helper's answer.

std::string text_in(const Descriptor& file) {
  std::string text(kTextMax, '\0');
  const ssize_t size = pread(file.get(), text.data(), text.size(), 0);
  return text.substr(0, size < 0 ? 0 : static_cast<std::size_t>(size));
}

// Empty: there is no such file.
std::string text_at(const std::string& path) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  return file.get() < 0 ? "" : text_in(file);
}

[[noreturn]] void exec_helper(const std::string& program, std::vector<std::string> variables) {
  setpgid(0, 0);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);  // The task can read `stderr`.
  std::vector<char*> environment = pointers(variables);
  environ = environment.data();  // Its PATH is searched.
  if (chdir("/") == 0) execlp(program.c_str(), program.c_str(), "get", nullptr);
  init::ErrorPipe(STDOUT_FILENO).fail(strerror(errno));
}

// A helper reads the name of a registry, and prints the login or an error.
Result<RegistryLogin> ask_helper(const std::string& program, const std::string& server,
                                 const ContainerPlan& plan, WaitLimit wait_limit) {
  const Descriptor input(memfd_create("registry", MFD_CLOEXEC));
  const Descriptor output(memfd_create("login", MFD_CLOEXEC));
  const bool ready = output.get() >= 0 && pwrite(input.get(), server.data(), server.size(), 0) > 0;
  const pid_t helper = ready ? fork() : -1;
  if (helper < 0) return refuse(strerror(errno));
  if (helper == 0) {
    dup2(input.get(), STDIN_FILENO);
    dup2(output.get(), STDOUT_FILENO);
    exec_helper(program, plan.pull_variables);
  }
  setpgid(helper, helper);
  const Descriptor process(static_cast<int>(syscall(SYS_pidfd_open, helper, 0)));
  const auto ended = wait_limit.await(process.get(), POLLIN);
  if (!ended) kill(-helper, SIGKILL);
  int status = 0;
  waitpid(helper, &status, 0);
  TRY(ended);
  const std::string answer = text_in(output);
  if (status != 0 && answer.starts_with("credentials not found")) return {};
  if (status != 0) return refuse(answer.empty() ? "failed without a message" : answer);
  const auto login = parse_json(answer);
  if (!login) return refuse("expected a login as JSON");
  const std::string user = value_at(*login, "Username");
  const std::string secret = value_at(*login, "Secret");
  if (secret.empty()) return {};
  if (user == "<token>") return RegistryLogin{.token = secret};
  return RegistryLogin{.basic = to_base64(user + ":" + secret)};
}

}  // namespace

Result<RegistryLogin> login_for(const std::string& registry, const ContainerPlan& plan,
                                const init::Ids& owner, WaitLimit wait_limit) {
  if (!plan.secrets.empty()) {  // A task cannot name a credential helper.
    auto own = find_login(text_at(plan.secrets + "/" + kSecretLogin), registry);
    if (!own || !own->empty()) return own;
  }
  for (const char* const path : {".docker/config.json", ".dockercfg"}) {
    // It can be a link to the logins of another user.
    const std::string text = TaskUser(owner, wait_limit).read(path, kTextMax).value_or("");
    // Docker, too, ignores a file that is malformed.
    if (auto own = find_login(text, registry); own && !own->empty()) return own;
  }
  const std::string& config = plan.docker.config;
  auto login = find_login(config.starts_with('/') ? text_at(config) : config, registry);
  if (!login || login->helper.empty()) return login;
  const std::string program = "docker-credential-" + login->helper;
  const auto kept = ask_helper(program, login_server(registry), plan, wait_limit);
  if (!kept) return refuse(program + ": " + kept.error().message);
  return kept->empty() ? login : kept;
}

}  // namespace meseta::docker
