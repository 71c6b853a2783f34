#include "backends/linux/containerizers/docker/keeper/check.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <climits>
#include <csignal>
#include <cstdlib>

#include "backends/linux/containerizers/docker/container_processes.hpp"
#include "backends/linux/containerizers/docker/engine.hpp"
#include "backends/linux/containerizers/docker/json_object.hpp"
#include "backends/linux/containerizers/docker/keeper/streams.hpp"
#include "backends/linux/init/program.hpp"
#include "backends/linux/os/descriptor.hpp"

namespace meseta::docker {

namespace {

[[noreturn]] void end_without_answer() {
  signal(SIGKILL, SIG_DFL);
  kill(getpid(), SIGKILL);
  _exit(1);
}

// The plan of the container, from the arguments of its meseta-docker.
ContainerPlan plan_of(const std::string& keeper) {
  const std::string arguments = init::rest_of(open((keeper + "/cmdline").c_str(), O_RDONLY));
  const std::size_t folder = std::min(arguments.find('\0'), arguments.size() - 1) + 1;
  return init::read_plan(arguments.c_str() + folder).value_or(ContainerPlan());
}

std::string body_of(const std::vector<std::string>& command) {
  JsonObject body;
  body.set_texts("Cmd", command);
  for (char** variable = environ; *variable != nullptr; ++variable) body.add_text("Env", *variable);
  for (const char* const output : {"AttachStdout", "AttachStderr"}) body.set(output, "true");
  return body.text();
}

// False: the agent has asked for the end, or the time is up. `span_ms`: 0: no limit.
bool wait_for(HttpCall& call, int asked, long long span_ms) {
  using std::chrono::milliseconds;
  const auto begun = std::chrono::steady_clock::now();
  Streams streams;
  while (!call.done()) {
    const auto left = std::chrono::ceil<milliseconds>(begun + milliseconds(span_ms) -
                                                      std::chrono::steady_clock::now());
    if (span_ms > 0 && left.count() <= 0) return false;
    std::array<pollfd, 2> both{{{call.descriptor(), call.events(), 0}, {asked, POLLIN, 0}}};
    const auto most = std::min<long long>(left.count(), INT_MAX);
    poll(both.data(), both.size(), span_ms > 0 ? static_cast<int>(most) : -1);
    if (both[1].revents != 0 || !call.go_on()) return false;
    streams.write(call.take());
  }
  return true;
}

}  // namespace

int check(const char* keeper, const char* timeout, const std::vector<std::string>& command) {
  const pid_t agent = getppid();
  close_range(STDERR_FILENO + 1, UINT_MAX, 0);
  sigset_t ends;
  sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGQUIT}) sigaddset(&ends, signal);
  sigprocmask(SIG_BLOCK, &ends, nullptr);
  prctl(PR_SET_PDEATHSIG, SIGQUIT);
  if (getppid() != agent) return 1;

  const std::string process = std::string("/proc/") + keeper;
  const int errors = open((process + "/fd/2").c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
  for (const int output : {STDOUT_FILENO, STDERR_FILENO}) dup2(errors, output);
  const ContainerPlan plan = plan_of(process);
  DockerEngine engine(plan.docker.socket);
  const auto made =
      engine.ask("POST", "/containers/" + plan.docker.name + "/exec", body_of(command));
  if (!made || !made->good()) end_without_answer();
  const std::string path = "/exec/" + made->value("Id");
  auto run = engine.begin("POST", path + "/start", R"({"Detach":false,"Tty":false})");
  const Descriptor asked(signalfd(-1, &ends, SFD_CLOEXEC));
  const bool ended = run && wait_for(*run, asked.get(), std::atoll(timeout) / 1'000'000);
  const auto state = engine.ask("GET", path + "/json");
  const std::string code = state && state->good() ? state->value("ExitCode") : "";
  if (!ended || code.empty()) {
    const int program = state ? std::atoi(state->value("Pid").c_str()) : 0;
    if (program > 0) signal_process(open_process(program, state->value("ContainerID")), SIGKILL);
    end_without_answer();
  }
  return std::atoi(code.c_str());
}

}  // namespace meseta::docker
