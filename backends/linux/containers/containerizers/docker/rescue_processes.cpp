#include "backends/linux/containers/containerizers/docker/rescue_processes.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <optional>
#include <thread>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/covered_folders.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/spawn.hpp"

namespace meseta {

namespace {

struct RescueProcess {
  int pid = 0;
  // The read end of a pipe that the rescue process closes once the volumes are protected from
  // removal.
  Descriptor held;
};

std::string held_volumes_folder(const std::string& work) { return work + "/held-volumes"; }

// Returns true if the task's name looks like the name of a service instance, such as `web.17`.
bool has_name_of_instance(const TaskFolder& folder) {
  const std::string name = std::filesystem::path(folder.path()).filename();
  const std::size_t dot = name.find('.');
  return dot != std::string::npos &&
         name.find_first_not_of("0123456789", dot + 1) == std::string::npos;
}

// Returns true if the container may need a volume rescue. Only the task folder is read, so that the
// agent does not wait for the Docker engine. The first releases stored no result of `docker
// inspect`, so without it any container with a bind mount counts.
bool may_need_rescue(const TaskFolder& folder) {
  const std::string record = folder.path() + init_protocol::kDockerFile;
  if (!has_name_of_instance(folder) || access(record.c_str(), F_OK) != 0 ||
      access((record + keeper_protocol::kVolumesFolder).c_str(), F_OK) == 0)
    return false;
  const std::string request = InitFolder(folder.path()).plan().docker.request;
  const auto inspection =
      parse_json(read_file(record + keeper_protocol::kInspectionFile).value_or(""));
  if (!inspection || inspection->items.empty())
    return request.find("\"Binds\"") != std::string::npos;
  return !docker::covered_data(inspection->items.front(), request).empty();
}

std::optional<RescueProcess> start_rescue(const std::string& keeper, const TaskFolder& folder) {
  if (!may_need_rescue(folder)) return std::nullopt;
  std::array ends{-1, -1};
  Result<int> pid = pipe2(ends.data(), O_CLOEXEC) == 0 ? Result<int>() : refuse(strerror(errno));
  Descriptor reader(ends[0]);
  const Descriptor writer(ends[1]);
  if (pid) {
    Spawn spawn;
    spawn.use_default_signals();
    posix_spawn_file_actions_adddup2(spawn.actions(), writer.get(), STDOUT_FILENO);
    posix_spawn_file_actions_addclosefrom_np(spawn.actions(), STDERR_FILENO + 1);
    pid = spawn.run(
        {keeper, keeper_protocol::kRescue, folder.path(), held_volumes_folder(folder.work())}, {});
  }
  if (pid) return RescueProcess{*pid, std::move(reader)};
  std::fprintf(stderr, "meseta: cannot save the Docker volumes of container %s: %s\n",
               folder.container().c_str(), pid.error().message.c_str());
  return std::nullopt;
}

template <class Waiting>
void run_waiting(Waiting& all, const std::string& id) {
  if (const auto entry = all.extract(id)) {
    for (const auto& work : entry.mapped()) work();
  }
}

}  // namespace

Result<void> check_has_all_files(const std::string& work, const std::string& folder) {
  std::error_code ignored;
  for (const auto& note : std::filesystem::directory_iterator(held_volumes_folder(work), ignored)) {
    const std::string outer = docker::as_folder(std::filesystem::weakly_canonical(folder, ignored));
    if (!read_file(note.path()).value_or("").starts_with(outer)) continue;
    return refuse(
        "an instance started by an earlier release keeps some of these files in a Docker volume; "
        "restart the service first. If the instance has ended, copy them from the container " +
        note.path().filename().string() + ", and delete " + note.path().string());
  }
  return {};
}

void RescueProcesses::begin(const TaskFolder& folder) {
  const std::string id = folder.container();
  auto process = start_rescue(keeper_, folder);
  if (!process) return;
  holding_.try_emplace(id);
  saving_.try_emplace(id);
  reactor_.read_once(process->held.release(),
                     [this, id](std::string_view) { run_waiting(holding_, id); });
  reactor_.when_exited(process->pid, [this, id, pid = process->pid] {
    waitpid(pid, nullptr, 0);
    run_waiting(saving_, id);
  });
}

void RescueProcesses::hold_now(const TaskFolder& folder) const {
  const auto process = start_rescue(keeper_, folder);
  if (!process) return;
  char unused = 0;
  while (read(process->held.get(), &unused, 1) < 0 && errno == EINTR) {
  }
  std::thread([pid = process->pid] { waitpid(pid, nullptr, 0); }).detach();
}

void RescueProcesses::when_held(const std::string& id, Work work) {
  if (!holding_.contains(id)) return work();
  holding_[id].push_back(std::move(work));
}

void RescueProcesses::when_saved(const std::string& id, Work work) {
  if (!saving_.contains(id)) return work();
  saving_[id].push_back(std::move(work));
}

}  // namespace meseta
