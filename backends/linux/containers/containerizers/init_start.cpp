#include "backends/linux/containers/containerizers/init_start.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>

#include "api/container.hpp"
#include "backends/linux/containers/common/helper_variables.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/sensitive_command.hpp"
#include "backends/linux/containers/containerizers/confinement.hpp"
#include "backends/linux/containers/containerizers/fetch_command.hpp"
#include "backends/linux/containers/secrets/container_secrets.hpp"
#include "backends/linux/containers/volumes/volume_places.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/fault_point.hpp"
#include "backends/linux/io/os/output_times.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "backends/linux/io/os/window_size.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The open files that an init begins with.
struct InitFiles {
  Descriptor output;  // `stdout` of the task.
  Descriptor errors;  // `stderr` of the task.
  Descriptor report;  // The others: see init_protocol.hpp.
  Descriptor lock;
  Descriptor output_times;
  Descriptor error_times;

  // Without `report` and `lock` the agent would never know of the init.
  [[nodiscard]] bool complete() const {
    return std::min({output.get(), errors.get(), report.get(), lock.get(), output_times.get(),
                     error_times.get()}) >= 0;
  }
};

// A copy above the descriptors that an init expects, so that moving one there closes no other.
Descriptor moved_up(const Descriptor& file) {
  return Descriptor(fcntl(file.get(), F_DUPFD_CLOEXEC, 10));
}

// Makes a file for the output of a task. It belongs to the task's user.
Result<Descriptor> make_output(const ContainerConfig& container, const char* name) {
  const std::string path = container.sandbox + "/" + name;
  // The sandbox is new: a file or link that is already there was put there by another process.
  constexpr int kAppend = O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_NOFOLLOW | O_CLOEXEC;
  const Descriptor file(open(path.c_str(), kAppend, 0644));
  const std::optional<Owner>& owner = container.owner;
  // By its descriptor: the user may have put something else at the path by now.
  const bool made = file.get() >= 0 && (!owner || fchown(file.get(), owner->uid, owner->gid) == 0);
  if (!made) return refuse("cannot make " + path + ": " + strerror(errno));
  return moved_up(file);
}

// A task runs also if there is no room for the times of its output.
Descriptor make_times(const ContainerConfig& container, const char* name) {
  constexpr int kAppend = O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_NOFOLLOW | O_CLOEXEC;
  const Descriptor file(open(times_path(container.sandbox, name).c_str(), kAppend, 0600));
  if (file.get() >= 0) return moved_up(file);
  return moved_up(Descriptor(open("/dev/null", O_WRONLY | O_CLOEXEC)));
}

void hand_over(const std::string& sandbox, const InitFiles& files, Spawn& spawn) {
  posix_spawn_file_actions_t* const actions = spawn.actions();
  posix_spawn_file_actions_addchdir_np(actions, sandbox.c_str());
  posix_spawn_file_actions_adddup2(actions, files.output.get(), STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(actions, files.errors.get(), STDERR_FILENO);
  posix_spawn_file_actions_adddup2(actions, files.report.get(), init_protocol::kReportPipe);
  posix_spawn_file_actions_adddup2(actions, files.lock.get(), init_protocol::kLock);
  posix_spawn_file_actions_adddup2(actions, files.output_times.get(), init_protocol::kOutputTimes);
  posix_spawn_file_actions_adddup2(actions, files.error_times.get(), init_protocol::kErrorTimes);
}

// Of several variables with the same name only the last, which is that of the task.
std::vector<std::string> without_repetitions(std::vector<std::string> variables) {
  std::set<std::string> names;
  std::vector<std::string> kept;
  kept.reserve(variables.size());
  for (auto variable = variables.rbegin(); variable != variables.rend(); ++variable) {
    const bool last = names.insert(variable->substr(0, variable->find('='))).second;
    if (last) kept.push_back(std::move(*variable));
  }
  std::reverse(kept.begin(), kept.end());
  return kept;
}

// `inside`: path of the sandbox as the task sees it.
std::vector<std::string> environment_of(const ContainerLaunch& launch, const std::string& inside) {
  std::vector<std::string> all = launch.variables;
  all.insert(all.end(), {"MESOS_SANDBOX=" + inside, "MESOS_DIRECTORY=" + inside});
  all.insert(all.end(), launch.command.environment.begin(), launch.command.environment.end());
  return without_repetitions(std::move(all));
}

void add_download_variables(std::vector<std::string>& variables) {
  for (const char* const name : kDownloadVariables) {
    const char* const value = std::getenv(name);
    if (value == nullptr || *value == '\0') continue;
    // A relative path would lead into the sandbox.
    const bool is_path = std::string_view(name).starts_with("SSL_");
    std::error_code error;
    variables.push_back(std::string(name) + "=" +
                        (is_path ? std::filesystem::absolute(value, error).string() : value));
  }
}

}  // namespace

Result<void> InitStart::write_plan() {
  const InitFolder folder(launch.folder.path());
  TRY(folder.reserve_status());
  const std::string programs = init.substr(0, init.rfind('/') + 1);
  if (launch.container.wants.confined) plan.no_new_privileges = true;  // Also for Docker's fetcher.
  plan.fetch =
      fetch_command(programs, launch.command.files, launch.sandboxes, launch.container.owner);
  plan.program = launch.command.program;
  plan.secrets = launch.secrets.folder;
  plan.shared_sandbox = launch.container.shared_sandbox;
  plan.restarts = launch.container.restarts;
  if (!launch.container.persistent.empty() || !launch.container.places.empty())
    plan_persistent_volumes(launch.container, plan);
  hide_secrets_folder(launch.sandboxes.secrets_folder, launch.container, plan);
  TRY(hide_other_sandboxes(launch.container, plan));
  if (const auto& size = launch.container.wants.terminal) {
    plan.terminal = window_size_text(size->rows, size->columns);
  }
  if (!plan.pull.empty()) {
    plan.pull.front().insert(0, programs);
    const std::string store = std::filesystem::absolute(launch.sandboxes.image_store).string();
    plan.image_use = store + "/uses/" + launch.container.id;
    std::error_code error;
    plan.pull.insert(
        plan.pull.begin() + 1,
        {"--store", store, "--container", launch.container.id, "--framework",
         std::filesystem::path(launch.folder.path()).parent_path().filename(), "--headroom",
         std::to_string(launch.sandboxes.headroom_milli), "--kept-fetched",
         std::filesystem::absolute(launch.sandboxes.fetch_cache, error)});
    plan.by_image = launch.command.by_image;
    plan.replaces_command = std::ranges::any_of(launch.container.labels, [](const auto& label) {
      return label.first == api::kReplacesCommandLabel && label.second == "true";
    });
  }
  if (!plan.fetch.empty() || !plan.pull.empty() || !plan.docker.socket.empty()) {
    add_download_variables(plan.pull_variables);
  }
  if (plan == ContainerPlan()) return {};
  TRY(folder.write_plan(plan));
  fault_point("launch: plan written");
  return {};
}

std::vector<std::string> InitStart::arguments() const {
  const auto& survival = launch.survival;
  const std::string life = survival
                               ? std::to_string(survival->timeout / seconds(1)) +
                                     init_protocol::kLifeLock + survival->agent_lock
                               : init_protocol::kEndsWithAgent + (" " + std::to_string(getpid()));
  const std::string output = std::to_string(launch.sandboxes.stdout_bytes_max) + "," +
                             std::to_string(launch.sandboxes.stderr_bytes_max) +
                             init_protocol::kWithTimes;
  std::vector<std::string> all{init, launch.folder.path(), to_string(launch.container.owner), life,
                               output};
  const auto& words = plan.by_image ? launch.command.words : launch.command.argv;
  if (plan.by_image) all.emplace_back();  // Instead of the program's name.
  all.insert(all.end(), words.begin(), words.end());
  return all;
}

Result<InitStart::Process> InitStart::run(const Isolation& isolation) {
  if (!plan.pull.empty()) {  // The image's own path counts before that of the agent.
    std::erase_if(launch.variables, [](const auto& each) { return each.starts_with("PATH="); });
  }
  launch.variables.insert(launch.variables.end(), plan.variables.begin(), plan.variables.end());
  if (launch.command.is_secret)
    launch.variables.push_back(kSensitiveCommandVariable + std::string("=1"));
  TRY(write_plan());
  TRY(write_secret_files(launch.secrets, launch.container.owner));
  const Result<int> locked = InitFolder(launch.folder.path()).lock();
  TRY(locked);
  Descriptor lock = moved_up(Descriptor(*locked));
  auto output = make_output(launch.container, "stdout");
  TRY(output);
  auto errors = make_output(launch.container, "stderr");
  TRY(errors);
  std::array<int, 2> pipe{};
  if (pipe2(pipe.data(), O_CLOEXEC) != 0) return refuse(std::string("pipe: ") + strerror(errno));
  Descriptor report(pipe[0]);
  const InitFiles files{.output = *std::move(output),
                        .errors = *std::move(errors),
                        .report = moved_up(Descriptor(pipe[1])),
                        .lock = std::move(lock),
                        .output_times = make_times(launch.container, "stdout"),
                        .error_times = make_times(launch.container, "stderr")};
  if (!files.complete()) return refuse("too many open files");
  TRY(isolation.connect(plan, launch.folder.path()));
  Spawn spawn;
  const std::string& sandbox = launch.container.working_sandbox();
  hand_over(sandbox, files, spawn);
  const Result<int> pid = spawn.run(
      arguments(),
      wrapped_variables(environment_of(launch, plan.folder.empty() ? sandbox : plan.folder)));
  TRY(pid);
  fault_point("start: init spawned");
  return Process{*pid, report.release()};
}

}  // namespace meseta
