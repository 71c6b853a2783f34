#include "backends/linux/containers/common/credential_helper.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/pointers.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "text/base64.hpp"

namespace meseta {

namespace {

constexpr std::size_t kHelperAnswerBytesMax = 1'000'000;

[[noreturn]] void exec_credential_helper(const std::string& program,
                                         std::vector<std::string> variables) {
  setpgid(0, 0);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  // Discard the helper's standard error, because the task could read it in its file `stderr`.
  dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);
  std::vector<char*> environment = pointers(variables);
  environ = environment.data();  // Setting `environ` makes execlp() search the PATH in `variables`.
  if (chdir("/") == 0) execlp(program.c_str(), program.c_str(), "get", nullptr);
  const char* const why = strerror(errno);
  [[maybe_unused]] const ssize_t written = write(STDOUT_FILENO, why, std::strlen(why));
  _exit(127);
}

Result<RegistryLogin> login_in_helper_answer(const std::string& answer, int status) {
  if (status != 0 && answer.starts_with("credentials not found")) return {};
  // An answer that begins like JSON can contain the secret, so it is not quoted in the error.
  const bool is_shown = !answer.empty() && !answer.starts_with('{');
  if (status != 0)
    return refuse(is_shown ? answer.substr(0, answer.find('\n')) : "failed without a message");
  const auto login = parse_json(answer);
  if (!login) return refuse("expected credentials in JSON format");
  const auto text = [&](const char* key) {
    const JsonValue* const value = login->find(key);
    return value == nullptr ? "" : value->text;
  };
  if (text("Secret").empty()) return {};
  if (text("Username") == "<token>") return RegistryLogin{.token = text("Secret")};
  return RegistryLogin{.basic = to_base64(text("Username") + ":" + text("Secret"))};
}

// Runs the credential helper `program` and returns its login for `server`. A helper reads the name
// of a registry from its standard input, and prints the login or an error.
Result<RegistryLogin> run_credential_helper(const std::string& program, const std::string& server,
                                            std::vector<std::string> variables,
                                            const HelperWait& wait) {
  const Descriptor input(memfd_create("registry", MFD_CLOEXEC));
  const Descriptor output(memfd_create("login", MFD_CLOEXEC));
  const bool ready = output.get() >= 0 && pwrite(input.get(), server.data(), server.size(), 0) > 0;
  const pid_t helper = ready ? fork() : -1;
  if (helper < 0) return refuse(strerror(errno));
  if (helper == 0) {
    dup2(input.get(), STDIN_FILENO);
    dup2(output.get(), STDOUT_FILENO);
    exec_credential_helper(program, std::move(variables));
  }
  setpgid(helper, helper);
  const Descriptor process(static_cast<int>(syscall(SYS_pidfd_open, helper, 0)));
  const auto ended = wait(process.get());
  if (!ended) kill(-helper, SIGKILL);
  int status = 0;
  waitpid(helper, &status, 0);
  TRY(ended);
  std::string answer(kHelperAnswerBytesMax, '\0');
  const ssize_t size = pread(output.get(), answer.data(), answer.size(), 0);
  answer.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
  return login_in_helper_answer(answer, status);
}

}  // namespace

Result<RegistryLogin> ask_credential_helper(const RegistryLogin& found, const std::string& registry,
                                            std::vector<std::string> variables,
                                            const HelperWait& wait) {
  if (found.helper.empty()) return found;
  const std::string program = "docker-credential-" + found.helper;
  const auto kept =
      run_credential_helper(program, login_server(registry), std::move(variables), wait);
  if (!kept) return refuse(program + ": " + kept.error().message);
  return kept->empty() ? found : *kept;
}

Result<RegistryLogin> ask_credential_helper(const RegistryLogin& found, const std::string& registry,
                                            int seconds_max) {
  std::vector<std::string> variables;
  for (char** each = environ; *each != nullptr; ++each) variables.emplace_back(*each);
  const auto wait = [seconds_max](int process) -> Result<void> {
    pollfd ended{.fd = process, .events = POLLIN, .revents = 0};
    if (poll(&ended, 1, seconds_max * 1'000) == 1) return {};
    return refuse("no answer within " + std::to_string(seconds_max) + "s");
  };
  return ask_credential_helper(found, registry, std::move(variables), wait);
}

}  // namespace meseta
