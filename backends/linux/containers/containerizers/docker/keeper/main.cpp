// meseta-docker supervises one Docker container from its first to its last process, whatever
// happens to the agent. It is started like meseta-init, and reports to the agent in the same way.
// See common/init_protocol.hpp and keeper_protocol.hpp.
#include <sys/signalfd.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/secret_files.hpp"
#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/container_supervisor.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/exec.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/launch.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/network_wait.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/outside_stop.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/sandbox_return.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/volume_rescue.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/containers/init/nested_keeper.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {
namespace {

namespace protocol = init_protocol;

// The timeout for the requests after the container has ended. It is short because the task's final
// status update waits for them. If the removal fails, the agent retries it.
constexpr Duration kCleanupTimeout = seconds(10);

void note_oom(DockerEngine engine, const ContainerPlan::Docker& container) {
  const auto state = engine.request("GET", "/containers/" + container.name + "/json");
  if (!state || state->value("State.OOMKilled") != "true") return;
  static_cast<void>(init::write_file(container.record + keeper_protocol::kOomFile,
                                     state->value("HostConfig.Memory")));
}

bool destroy(DockerEngine engine, const ContainerPlan::Docker& container) {
  const auto remove = [&]() -> Result<void> {
    const auto answer = engine.remove(container.name);
    TRY(answer);
    // The statuses 404 and 409 mean that another client has removed the container or is removing
    // it.
    if (answer->good() || answer->status == 404 || answer->status == 409) return {};
    return refuse(answer->message());
  };
  std::string report;
  const bool gone = run_timed_step("destroy", remove, report).has_value();
  std::ofstream(container.record + keeper_protocol::kDestroyFile) << report;
  return gone;
}

// Returns the text for the `status` file, or nullopt if it is not known how the container ended.
std::optional<std::string> status_of(const ContainerSupervisor::End& end) {
  if (!end.code && !end.killed) return std::nullopt;
  const std::string how = end.code ? init::status_text(protocol::kExited, std::to_string(*end.code))
                                   : init::end_text(SIGKILL);
  return end.killed ? init::status_text(protocol::kKilled, how) : how;
}

// Launches the container, supervises it until it has ended, and removes it. Returns false if no
// `status` file was written.
bool supervise(const ContainerPlan& plan, char** arguments, const sigset_t& signals) {
  const std::string folder = arguments[1];
  sigset_t ends = signals;
  sigdelset(&ends, SIGCHLD);
  const Descriptor asked(signalfd(-1, &ends, SFD_CLOEXEC));
  const Duration timeout = milliseconds(std::atoll(arguments[5]));
  const WaitLimit brief{.timeout = std::min(timeout, kCleanupTimeout)};
  DockerEngine engine(plan.docker.socket, {.timeout = timeout, .cancel = asked.get()});
  const init::Ids owner = init::parse_ids(arguments[2]);
  const init::Output output(arguments[4]);
  init::OutputWriters writers = output.writers();
  writers.errors.note_time();  // For the fetcher and for warnings.
  Launch launch(plan, KeeperArguments(arguments + 6), owner, signals, engine);
  auto launched = launch.run();
  init::report(launch.report() + (launched ? protocol::kStarted : ""));
  close(protocol::kReportPipe);
  ContainerSupervisor::End end{.killed = launch.was_stopped()};
  std::optional<std::string> status;
  const bool ran = launched.has_value();
  if (ran) {
    end = ContainerSupervisor(engine, *std::move(launched), writers)
              .run(signals, init::AgentWatch(arguments[3]), output);
    if (end.code == 0 && !end.killed &&
        !KeeperArguments(arguments + 6).last(keeper_protocol::kDetectsStops).empty())
      end.killed = may_have_been_stopped(engine.with_wait_limit(brief), plan.docker.name,
                                         end.engine_was_lost);
  } else if (!end.killed) {
    status = init::status_text(protocol::kUnlaunchable, launched.error().message);
  }
  if (!status) status = status_of(end);
  // Without an exit code the container may still be running, even if its start request got no
  // answer.
  if (!end.code) kill_processes(folder);
  // An OOM kill is recorded only if the container failed. A container that succeeded did not need
  // the process that the kernel has killed.
  if (end.code.value_or(0) != 0 && !end.killed)
    note_oom(engine.with_wait_limit(brief), plan.docker);
  remove_secret_files(plan.secrets);
  // Write the status before removing the container, because after a kill the agent does not wait
  // long for this process.
  const bool written = status && init::write_file(folder + protocol::kStatusFile, *status);
  if (launch.created() && destroy(engine.with_wait_limit(brief), plan.docker) && ran) {
    const auto returned =
        reclaim_sandbox(plan.docker, arguments[0], engine.with_wait_limit({.timeout = timeout}));
    if (!returned) {
      std::fprintf(stderr, "WARNING: cannot return the sandbox to the agent: %s\n",
                   returned.error().message.c_str());
    }
  }
  return written;
}

int main(char** arguments) {
  sigset_t signals;
  if (!init::set_up_init(arguments[3], init::Output(arguments[4]).has_times(), signals)) return 1;
  const std::string folder = arguments[1];
  const auto end = [&](const std::string& status) {
    return init::write_file(folder + protocol::kStatusFile, status) ? 0 : 1;
  };
  const auto plan = init::read_plan(folder);
  if (!plan || plan->docker.socket.empty()) {
    return end(
        init::status_text(protocol::kUnlaunchable, folder + protocol::kPlanFile + ": invalid"));
  }
  if (!init::write_file(folder + protocol::kPidFile, std::to_string(getpid()))) {
    return end(init::status_text(protocol::kUnlaunchable,
                                 folder + protocol::kPidFile + ": " + strerror(errno)));
  }
  return supervise(*plan, arguments, signals) ? 0 : 1;
}

}  // namespace
}  // namespace meseta::docker

int main(int argc, char** argv) {
  namespace protocol = meseta::init_protocol;
  if (argc == 2 && std::string_view(argv[1]) == meseta::docker::kReclaimFolders) {
    return meseta::docker::reclaim_folders();
  }
  if (argc == 4 && std::string_view(argv[1]) == meseta::keeper_protocol::kRescue)
    return meseta::docker::rescue_volumes(argv[2], argv[3]);
  if (argc > 1 && std::string_view(argv[1]) == meseta::docker::kAwaitNetwork)
    return meseta::docker::await_network(argv + 2);
  const std::string_view first = argc > 4 ? argv[1] : "";
  if (first == protocol::kExec) {
    return meseta::docker::check(argv[2], argv[3], {argv + 4, argv + argc});
  }
  // The argument NAME is dropped, because Docker cannot give a program a different argv[0].
  if (first == protocol::kExecFile && argc > 5) {
    std::vector<std::string> command(argv + 5, argv + argc);
    command.front() = argv[4];
    return meseta::docker::check(argv[2], argv[3], command);
  }
  const bool kept = first == protocol::kNestedKept && argc > 7;
  if (kept || (first == protocol::kNested && argc > 6)) {
    if (kept) meseta::init::keep_nested(argv + 2);
    char** const nested = argv + (kept ? 3 : 2);  // `nested` points to the argument INIT.
    std::vector<std::string> command(nested + 4, argv + argc);
    command.front() = nested[3];
    return meseta::docker::run_nested(nested, command);
  }
  if (argc < 6) {
    std::fprintf(stderr, "meseta-docker: started by agents only; run `meseta agent`\n");
    return 2;
  }
  return meseta::docker::main(argv);
}
