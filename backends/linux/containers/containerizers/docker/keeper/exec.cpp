#include "backends/linux/containers/containerizers/docker/keeper/exec.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <climits>
#include <csignal>
#include <cstdio>
#include <cstdlib>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/process_family.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/streams.hpp"
#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/window_size.hpp"

namespace meseta::docker {

namespace {

// Returns the container's plan. `keeper` is the /proc folder of the container's meseta-docker,
// whose first argument is the task folder.
ContainerPlan plan_of(const std::string& keeper) {
  const std::string arguments = init::read_and_close(open((keeper + "/cmdline").c_str(), O_RDONLY));
  const std::size_t folder = std::min(arguments.find('\0'), arguments.size() - 1) + 1;
  return init::read_plan(arguments.c_str() + folder).value_or(ContainerPlan());
}

// ExecInput forwards the standard input of this process to the Docker connection of a running
// command.
class ExecInput {
 public:
  [[nodiscard]] pollfd poll_entry(int socket) const {
    if (!unsent_.empty()) return {socket, POLLOUT, 0};
    return {ended_ ? -1 : STDIN_FILENO, POLLIN, 0};
  }

  void forward(int socket) {
    if (unsent_.empty()) {
      const ssize_t size = read(STDIN_FILENO, part_.data(), part_.size());
      ended_ = size <= 0;
      if (ended_) shutdown(socket, SHUT_WR);
      if (!ended_) unsent_ = {part_.data(), static_cast<std::size_t>(size)};
      return;
    }
    const ssize_t sent = send(socket, unsent_.data(), unsent_.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EAGAIN) return;
    unsent_.remove_prefix(sent < 0 ? unsent_.size() : static_cast<std::size_t>(sent));
  }

 private:
  std::array<char, 65'536> part_{};
  std::string_view unsent_;
  bool ended_ = false;
};

// Exec is a command that the Docker engine runs in a container, as with `docker exec`.
class Exec {
 public:
  struct Options {
    std::vector<std::string> command;
    long long timeout_ms = 0;  // The command's timeout, or 0 for no limit.
    bool input = false;
    bool check = false;  // True for a check. The processes that a check leaves running are killed.
    // `owner` and `terminal` are the arguments OWNER and TERMINAL of init/exec_in_container.hpp.
    std::string owner;
    std::string terminal;
    init::OutputWriters writers = {};
  };

  Exec(const char* keeper, Options options)
      : options_(std::move(options)),
        container_(plan_of(std::string("/proc/") + keeper).docker),
        engine_(container_.socket) {}

  // Runs the command and returns its exit code. If there is no exit code, this process kills
  // itself.
  int run(sigset_t ends) {
    const auto created =
        engine_.request("POST", "/containers/" + container_.name + "/exec", body());
    if (!created || !created->good()) {
      std::fprintf(stderr, "%s\n",
                   (created ? created->message() : created.error().message).c_str());
      init::end_by_signal(SIGKILL);
    }
    path_ = "/exec/" + created->value("Id");
    auto call = engine_.begin(
        "POST", path_ + "/start",
        has_terminal() ? R"({"Detach":false,"Tty":true})" : R"({"Detach":false,"Tty":false})");
    sigdelset(&ends, SIGCHLD);
    const Descriptor asked(signalfd(-1, &ends, SFD_CLOEXEC));
    const bool ended = call && wait_for(*call, asked.get());
    const auto state = engine_.request("GET", path_ + "/json");
    const std::string code = state && state->good() ? state->value("ExitCode") : "";
    if (ended && !code.empty()) {
      if (options_.check) kill_leftovers(*state);
      return std::atoi(code.c_str());
    }
    kill_all();
    init::end_by_signal(SIGKILL);
  }

 private:
  [[nodiscard]] bool has_terminal() const { return !options_.terminal.empty(); }

  // Returns true for a check that is a shell command. Such a shell gets a trap that reaps its
  // killed children. Otherwise the container's first process would inherit these children, and most
  // programs would leave them as zombies.
  [[nodiscard]] bool is_shell_check() const {
    const std::vector<std::string>& command = options_.command;
    return options_.check && command.size() == 3 && command[1] == "-c" &&
           (command[0] == "sh" || command[0] == "/bin/sh");
  }

  [[nodiscard]] std::string body() const {
    JsonObject body;
    std::vector<std::string> command = options_.command;
    if (is_shell_check()) command.back().insert(0, "trap 'wait; exit 143' TERM; ");
    body.set_texts("Cmd", command);
    for (char** variable = environ; *variable != nullptr; ++variable)
      body.add_text("Env", *variable);
    for (const char* const output : {"AttachStdout", "AttachStderr"}) body.set(output, "true");
    if (options_.input) body.set("AttachStdin", "true");
    if (has_terminal()) body.set("Tty", "true");
    if (!options_.owner.empty()) {
      const init::Ids ids = init::parse_ids(options_.owner);
      body.set_text("User", std::to_string(ids.uid) + ":" + std::to_string(ids.gid));
    }
    return body.text();
  }

  // Returns the processes of the command. This function polls, because the Docker engine knows the
  // command's pid only a moment after it was asked to start the command.
  ProcessFamily family() {
    constexpr int kAttemptsMax = 60;
    for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
      const auto state = engine_.request("GET", path_ + "/json");
      if (!state || !state->good()) break;
      ProcessFamily processes = family_in(*state);
      if (processes.first() > 0 || !state->value("ExitCode").empty()) return processes;
      poll(nullptr, 0, 50);
    }
    return family_in({});
  }

  [[nodiscard]] ProcessFamily family_in(const DockerEngine::Answer& state) const {
    return {std::atoi(state.value("Pid").c_str()), state.value("ContainerID"), engine_};
  }

  // Kills the processes that a finished check has left running. The process group is tested first,
  // because it is usually empty and reading all processes is slow.
  void kill_leftovers(const DockerEngine::Answer& state) const {
    ProcessFamily processes = family_in(state);
    if (processes.first() > 1 && (kill(-processes.first(), 0) == 0 || errno == EPERM))
      processes.kill_others();
  }

  void kill_all() {
    // How long the shell may take to run its trap. The agent waits a little longer before it kills
    // this process.
    constexpr int kTrapMs = 3'000;
    ProcessFamily processes = family();
    // Both SIGTERM and SIGSTOP prevent the first process from starting further commands.
    processes.send(is_shell_check() ? SIGTERM : SIGSTOP, {processes.first()});
    processes.kill_others();
    const Descriptor first = processes.open(processes.first());
    pollfd ended{.fd = first.get(), .events = POLLIN, .revents = 0};
    if (is_shell_check() && first.get() >= 0) poll(&ended, 1, kTrapMs);
    processes.send(SIGKILL, {processes.first()});
    processes.kill_others();
  }

  // Reads a signal from the signalfd `asked`. SIGTERM is forwarded to the command's process group.
  // Returns false for any other signal, by which the agent asks to kill the command at once.
  bool forward_signal(int asked) {
    signalfd_siginfo signal{};
    if (read(asked, &signal, sizeof signal) <= 0 || signal.ssi_signo != SIGTERM) return false;
    ProcessFamily processes = family();
    std::vector<int> group = processes.others();
    std::erase_if(group, [&](int pid) { return getpgid(pid) != processes.first(); });
    group.insert(group.begin(), processes.first());
    processes.send(SIGTERM, group);
    return true;
  }

  void resize(const winsize& size) {
    static_cast<void>(engine_.request("POST", path_ + "/resize?h=" + std::to_string(size.ws_row) +
                                                  "&w=" + std::to_string(size.ws_col)));
  }

  // Copies the command's input and output until the command has ended. Returns false if the agent
  // has asked to kill the command, if the timeout has expired, or if the connection has failed.
  bool wait_for(HttpCall& call, int asked) {
    using std::chrono::milliseconds;
    const long long span_ms = options_.timeout_ms;
    const auto end = std::chrono::steady_clock::now() + milliseconds(span_ms);
    Streams streams(has_terminal(), options_.writers);
    ExecInput input;
    int window = -1;
    while (!call.done()) {
      const auto left = std::chrono::ceil<milliseconds>(end - std::chrono::steady_clock::now());
      if (span_ms > 0 && left.count() <= 0) return false;
      const bool begun = call.status() != 0;
      std::array<pollfd, 4> all{{{call.descriptor(), call.events(), 0},
                                 {asked, POLLIN, 0},
                                 {window, POLLIN, 0},
                                 input.poll_entry(call.descriptor())}};
      if (!begun || !options_.input) all[3].fd = -1;
      const auto most = std::min<long long>(left.count(), INT_MAX);
      poll(all.data(), all.size(), span_ms > 0 ? static_cast<int>(most) : -1);
      if (all[1].revents != 0 && !forward_signal(asked)) return false;
      if (all[2].revents != 0) {
        if (const auto size = read_window_size(window)) resize(*size);
      } else if (all[3].revents != 0) {
        input.forward(call.descriptor());
      }
      const bool connected = call.send_and_receive().has_value();
      streams.write(call.take());
      // For a command with input, a broken connection is a normal end: the connection is reset if
      // the command exits before it has read all its input.
      if (!connected) return options_.input;
      if (!begun && call.status() != 0 && has_terminal()) {
        resize(parse_window_size(options_.terminal));
        window = init_protocol::kWindowPipe;
      }
    }
    return true;
  }

  Options options_;
  ContainerPlan::Docker container_;
  DockerEngine engine_;
  std::string path_;
};

}  // namespace

int check(const char* keeper, const char* timeout, const std::vector<std::string>& command) {
  sigset_t signals;
  if (!init::set_up_command(STDERR_FILENO, signals)) return 1;
  return Exec(keeper, {.command = command,
                       .timeout_ms = std::atoll(timeout) / 1'000'000,
                       .check = true,
                       .writers = init::writers_for_check(std::string("/proc/") + keeper, timeout)})
      .run(signals);
}

int run_nested(char** arguments, const std::vector<std::string>& command) {
  sigset_t signals;
  if (!init::set_up_command(init_protocol::kWindowPipe, signals)) return 1;
  Exec exec(arguments[0],
            {.command = command, .input = true, .owner = arguments[1], .terminal = arguments[2]});
  return exec.run(signals);
}

}  // namespace meseta::docker
