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

// InitFiles are the open files that meseta-init inherits.
struct InitFiles {
  Descriptor output;  // The task's `stdout` file.
  Descriptor errors;  // The task's `stderr` file.
  // The write end of the report pipe. init_protocol.hpp describes this descriptor and the following
  // ones.
  Descriptor report;
  Descriptor lock;
  Descriptor output_times;
  Descriptor error_times;

  // Returns true if all descriptors are open. meseta-init must not start otherwise, because without
  // `report` and `lock` the agent could not track it.
  [[nodiscard]] bool complete() const {
    return std::min({output.get(), errors.get(), report.get(), lock.get(), output_times.get(),
                     error_times.get()}) >= 0;
  }
};

// Duplicates `file` to a number above the descriptors that meseta-init expects. Moving one file to
// its expected number then cannot close another file.
Descriptor dup_above_reserved(const Descriptor& file) {
  return Descriptor(fcntl(file.get(), F_DUPFD_CLOEXEC, 10));
}

// Creates the output file `name` in the sandbox. The file belongs to the task's user.
Result<Descriptor> make_output(const ContainerConfig& container, const char* name) {
  const std::string path = container.sandbox + "/" + name;
  // Fail if the file exists. The sandbox is new, so an existing file or link was put there by
  // another process.
  constexpr int kAppend = O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_NOFOLLOW | O_CLOEXEC;
  const Descriptor file(open(path.c_str(), kAppend, 0644));
  const std::optional<Owner>& owner = container.owner;
  // Change the owner through the descriptor, because the user may already have replaced the file at
  // that path.
  const bool created =
      file.get() >= 0 && (!owner || fchown(file.get(), owner->uid, owner->gid) == 0);
  if (!created) return refuse("cannot create " + path + ": " + strerror(errno));
  return dup_above_reserved(file);
}

// Creates the file for the timestamps of the output file `name`. Falls back to /dev/null, so that
// the task still runs if the disk is full.
Descriptor make_times_file(const ContainerConfig& container, const char* name) {
  constexpr int kAppend = O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_NOFOLLOW | O_CLOEXEC;
  const Descriptor file(open(times_path(container.sandbox, name).c_str(), kAppend, 0600));
  if (file.get() >= 0) return dup_above_reserved(file);
  return dup_above_reserved(Descriptor(open("/dev/null", O_WRONLY | O_CLOEXEC)));
}

void pass_descriptors(const std::string& sandbox, const InitFiles& files, Spawn& spawn) {
  posix_spawn_file_actions_t* const actions = spawn.actions();
  posix_spawn_file_actions_addchdir_np(actions, sandbox.c_str());
  posix_spawn_file_actions_adddup2(actions, files.output.get(), STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(actions, files.errors.get(), STDERR_FILENO);
  posix_spawn_file_actions_adddup2(actions, files.report.get(), init_protocol::kReportPipe);
  posix_spawn_file_actions_adddup2(actions, files.lock.get(), init_protocol::kLock);
  posix_spawn_file_actions_adddup2(actions, files.output_times.get(), init_protocol::kOutputTimes);
  posix_spawn_file_actions_adddup2(actions, files.error_times.get(), init_protocol::kErrorTimes);
}

// Removes duplicate environment variables. For each name the last variable is kept, which is the
// one that the task has set.
std::vector<std::string> without_duplicates(std::vector<std::string> variables) {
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

// Returns the task's environment. `inside` is the path of the sandbox as the task sees it.
std::vector<std::string> environment_of(const ContainerLaunch& launch, const std::string& inside) {
  std::vector<std::string> all = launch.variables;
  all.insert(all.end(), {"MESOS_SANDBOX=" + inside, "MESOS_DIRECTORY=" + inside});
  all.insert(all.end(), launch.command.environment.begin(), launch.command.environment.end());
  return without_duplicates(std::move(all));
}

void add_download_variables(std::vector<std::string>& variables) {
  for (const char* const name : kDownloadVariables) {
    const char* const value = std::getenv(name);
    if (value == nullptr || *value == '\0') continue;
    // Make paths absolute, because a relative path would be resolved in the sandbox.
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
  // This is also set for a Docker container, where it applies to the fetcher.
  if (launch.container.spec.confined) plan.no_new_privileges = true;
  plan.fetch_command =
      fetch_command(programs, launch.command.files, launch.sandboxes, launch.container.owner);
  plan.program = launch.command.program;
  plan.secrets = launch.secrets.folder;
  plan.shared_sandbox = launch.container.shared_sandbox;
  plan.restarts = launch.container.restarts;
  if (!launch.container.persistent.empty() || !launch.container.volume_mounts.empty())
    plan_persistent_volumes(launch.container, plan);
  hide_secrets_folder(launch.sandboxes.secrets_folder, launch.container, plan);
  TRY(hide_other_sandboxes(launch.container, plan));
  if (const auto& size = launch.container.spec.terminal) {
    plan.terminal = window_size_text(size->rows, size->columns);
  }
  if (!plan.pull_command.empty()) {
    plan.pull_command.front().insert(0, programs);
    const std::string store = std::filesystem::absolute(launch.sandboxes.image_store).string();
    plan.image_use = store + "/uses/" + launch.container.id;
    std::error_code error;
    plan.pull_command.insert(
        plan.pull_command.begin() + 1,
        {"--store", store, "--container", launch.container.id, "--framework",
         std::filesystem::path(launch.folder.path()).parent_path().filename(), "--headroom",
         std::to_string(launch.sandboxes.headroom_milli), "--kept-fetched",
         std::filesystem::absolute(launch.sandboxes.fetch_cache, error)});
    plan.uses_image_program = launch.command.uses_image_command;
    plan.replaces_command = std::ranges::any_of(launch.container.labels, [](const auto& label) {
      return label.first == api::kReplacesCommandLabel && label.second == "true";
    });
  }
  if (!plan.fetch_command.empty() || !plan.pull_command.empty() || !plan.docker.socket.empty()) {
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
  const auto& words =
      plan.uses_image_program ? launch.command.entrypoint_args : launch.command.argv;
  // An empty argument takes the place of the program's name.
  if (plan.uses_image_program) all.emplace_back();
  all.insert(all.end(), words.begin(), words.end());
  return all;
}

Result<InitStart::Process> InitStart::run(const Isolation& isolation) {
  if (!plan.pull_command.empty()) {  // The image's own PATH takes precedence over the agent's PATH.
    std::erase_if(launch.variables, [](const auto& each) { return each.starts_with("PATH="); });
  }
  launch.variables.insert(launch.variables.end(), plan.variables.begin(), plan.variables.end());
  if (launch.command.is_secret)
    launch.variables.push_back(kSensitiveCommandVariable + std::string("=1"));
  TRY(write_plan());
  TRY(write_secret_files(launch.secrets, launch.container.owner));
  const Result<int> locked = InitFolder(launch.folder.path()).lock();
  TRY(locked);
  Descriptor lock = dup_above_reserved(Descriptor(*locked));
  auto output = make_output(launch.container, "stdout");
  TRY(output);
  auto errors = make_output(launch.container, "stderr");
  TRY(errors);
  std::array<int, 2> pipe{};
  if (pipe2(pipe.data(), O_CLOEXEC) != 0) return refuse(std::string("pipe: ") + strerror(errno));
  Descriptor report(pipe[0]);
  const InitFiles files{.output = *std::move(output),
                        .errors = *std::move(errors),
                        .report = dup_above_reserved(Descriptor(pipe[1])),
                        .lock = std::move(lock),
                        .output_times = make_times_file(launch.container, "stdout"),
                        .error_times = make_times_file(launch.container, "stderr")};
  if (!files.complete()) return refuse("too many open files");
  TRY(isolation.connect(plan, launch.folder.path()));
  Spawn spawn;
  const std::string& sandbox = launch.container.working_sandbox();
  pass_descriptors(sandbox, files, spawn);
  const Result<int> pid = spawn.run(
      arguments(),
      wrapped_variables(environment_of(launch, plan.folder.empty() ? sandbox : plan.folder)));
  TRY(pid);
  fault_point("start: init spawned");
  return Process{*pid, report.release()};
}

}  // namespace meseta
