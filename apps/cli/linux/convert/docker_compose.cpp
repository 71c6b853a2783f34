#include "cli/linux/convert/docker_compose.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <thread>
#include <vector>

#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "backends/linux/io/os/temporary_folder.hpp"
#include "engine/base/try.hpp"
#include "text/input_file.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

constexpr std::chrono::seconds kComposeTimeMax{60};
constexpr std::chrono::milliseconds kComposePoll{5};
constexpr std::size_t kComposeOutputBytesMax = 16U << 20U;
constexpr rlim_t kComposeMemoryBytesMax = rlim_t{2} << 30U;
constexpr std::size_t kComposeErrorBytesMax = 1000;

// BlockedInterrupts blocks SIGINT, SIGTERM and SIGHUP while it exists. The temporary copies of the
// Compose files can contain passwords, so Ctrl-C must not end the program before the copies are
// removed.
class BlockedInterrupts {
 public:
  BlockedInterrupts() {
    sigset_t held;
    sigemptyset(&held);
    for (const int signal : kSignals) sigaddset(&held, signal);
    pthread_sigmask(SIG_BLOCK, &held, &before_);
  }
  BlockedInterrupts(const BlockedInterrupts&) = delete;
  BlockedInterrupts& operator=(const BlockedInterrupts&) = delete;
  ~BlockedInterrupts() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

  static bool is_any_pending() {
    sigset_t pending;
    sigpending(&pending);
    return std::ranges::any_of(kSignals, [&](int signal) {
      // A signal that is ignored, such as SIGHUP under nohup, does not count as an interruption.
      struct sigaction action {};
      return sigismember(&pending, signal) == 1 && sigaction(signal, nullptr, &action) == 0 &&
             action.sa_handler != SIG_IGN;
    });
  }

 private:
  static constexpr std::array kSignals{SIGINT, SIGTERM, SIGHUP};

  sigset_t before_{};
};

// Waits for `process`, which must lead its own process group, and returns its wait status. The
// group is killed if the process runs too long or writes too much, or if the user interrupts it.
Result<int> wait_for_compose(pid_t process, const std::vector<std::string>& outputs) {
  const auto deadline = std::chrono::steady_clock::now() + kComposeTimeMax;
  const auto is_too_large = [](const std::string& path) {
    std::error_code error;
    return std::filesystem::file_size(path, error) > kComposeOutputBytesMax && !error;
  };
  int status = 0;
  for (; waitpid(process, &status, WNOHANG) == 0; std::this_thread::sleep_for(kComposePoll)) {
    std::string why;
    if (std::chrono::steady_clock::now() > deadline) why = "it did not finish within 60s";
    if (std::ranges::any_of(outputs, is_too_large)) why = "it wrote more than 16 MB";
    if (BlockedInterrupts::is_any_pending()) why = "it was interrupted";
    if (why.empty()) continue;
    ::kill(-process, SIGKILL);
    waitpid(process, nullptr, 0);
    return refuse(why);
  }
  return status;
}

std::string without_folder(std::string text, const std::string& folder) {
  const std::string prefix = folder + "/";
  for (std::size_t at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at))
    text.erase(at, prefix.size());
  return text;
}

// Runs `command` with `arguments` in `folder`, and returns its standard output.
Result<std::string> compose_output(std::vector<std::string> command,
                                   const std::vector<std::string>& arguments,
                                   const std::string& folder) {
  command.insert(command.end(), arguments.begin(), arguments.end());
  std::vector<std::string> variables{"DOCKER_HOST=unix://" + folder + "/no-engine"};
  for (const char* const name :
       {"PATH", "HOME", "DOCKER_CONFIG"}) {  // Docker needs these variables to find its plugins.
    if (const char* const value = std::getenv(name))
      variables.push_back(name + ("=" + std::string(value)));
  }
  const std::string out = folder + "/stdout";
  const std::string errors = folder + "/stderr";
  Spawn spawn;
  spawn.use_default_signals();
  constexpr int kFlags = O_WRONLY | O_CREAT | O_TRUNC;
  posix_spawn_file_actions_addopen(spawn.actions(), STDOUT_FILENO, out.c_str(), kFlags, 0600);
  posix_spawn_file_actions_addopen(spawn.actions(), STDERR_FILENO, errors.c_str(), kFlags, 0600);
  posix_spawn_file_actions_addchdir_np(spawn.actions(), folder.c_str());
  const auto process = spawn.run(std::move(command), std::move(variables));
  TRY(process);
  const rlimit memory{kComposeMemoryBytesMax, kComposeMemoryBytesMax};
  // A failure is ignored, because it means that the limit is already lower.
  prlimit(*process, RLIMIT_DATA, &memory, nullptr);
  const auto status = wait_for_compose(*process, {out, errors});
  TRY(status);
  if (*status == 0) return read_input(out, kComposeOutputBytesMax);
  const std::string last = last_line_of(read_input(errors, kComposeOutputBytesMax).value_or(""));
  if (last.empty()) return refuse("it failed without a message");
  return refuse(without_folder(last.substr(0, kComposeErrorBytesMax), folder));
}

// Returns the command line that starts Docker Compose, or an empty list if Compose is not
// installed.
std::vector<std::string> compose_command(const std::string& folder) {
  using Words = std::vector<std::string>;
  for (const Words& command : {Words{installed_program("docker"), "compose"},
                               Words{installed_program("docker-compose")}}) {
    if (command.front().empty()) continue;
    // Exclude version 1 instead of requiring a higher number, because some builds report their
    // version as `dev`.
    const auto version = compose_output(command, {"version", "--short"}, folder);
    if (version && !version->starts_with("1.")) return command;
  }
  return {};
}

}  // namespace

Result<std::optional<std::string>> merge_with_compose(const convert::MergeRequest& request) {
  const BlockedInterrupts held;
  const auto temporary = TemporaryFolder::make();
  TRY(temporary);
  std::error_code ignored;
  const std::string folder = std::filesystem::absolute((*temporary)->path(), ignored);
  if (chmod(folder.c_str(), 0700) != 0) return refuse(folder + ": " + std::strerror(errno));
  const std::vector<std::string> command = compose_command(folder);
  if (command.empty()) return std::nullopt;
  for (const auto& [name, text] : request.texts) TRY(write_file(folder + "/" + name, text));
  std::vector<std::string> arguments{"--project-name", "meseta"};
  for (const std::string& name : request.order) arguments.insert(arguments.end(), {"--file", name});
  arguments.insert(arguments.end(), {"config", "--no-interpolate", "--no-path-resolution",
                                     "--no-normalize", "--no-consistency"});
  auto merged = compose_output(command, arguments, folder);
  TRY(merged);
  return *std::move(merged);
}

}  // namespace meseta::cli
