#include "backends/linux/containers/launcher/agent_cleanup.hpp"

#include <filesystem>
#include <system_error>

#include "backends/linux/containers/containerizers/container_network.hpp"
#include "backends/linux/containers/containerizers/containerizers.hpp"
#include "backends/linux/containers/private_network/agent_network.hpp"
#include "backends/linux/containers/volumes/named/plugin_mounts.hpp"
#include "backends/linux/containers/volumes/volume_note.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/store/record_log.hpp"
#include "engine/agent/checkpoint.hpp"
#include "engine/agent/volume_work.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

// Removes everything except reservations and volumes from the agent's checkpoint. Returns false,
// without changing the checkpoint, if it has no volumes to keep.
Result<bool> forget_all_but_volumes(const fs::path& agent) {
  const std::string path = agent / "checkpoint.db";
  if (std::error_code error; !fs::exists(path, error)) return false;
  const bool has_data = !VolumeNote::all(agent).empty();
  // With any nonzero reserve, the checkpoint can be written even if the disk is full.
  constexpr std::uint64_t kReserveBytes = 1U << 20U;
  const auto log =
      RecordLog::open(path, {.strict = !has_data, .reserve_bytes = has_data ? kReserveBytes : 0});
  const auto records = log.and_then([](const auto& opened) { return opened->read(); });
  if (!records && !has_data) return false;
  TRY(records);
  Checkpoint checkpoint;
  for (const Record& record : *records) checkpoint.apply(record);
  const AgentResources kept =
      agent::without_outcomes(checkpoint.resources().value_or(AgentResources{}));
  if (kept.total.persistent_volumes().empty() && kept.outcomes.empty()) return false;
  std::vector changes{RecordLog::encoded(AgentIdentity{}), RecordLog::encoded(kept)};
  for (const auto& [id, task] : checkpoint.tasks()) {
    changes.push_back(RecordLog::encoded(TaskForgotten{id.framework, id.name}));
  }
  for (const ExecutorAccepted& one : checkpoint.executors()) {
    changes.push_back(RecordLog::encoded(ExecutorForgotten{one.framework, one.executor->name}));
  }
  if (auto done = (*log)->append(changes); !done) return refuse(path + ": " + done.error().message);
  return true;
}

}  // namespace

Result<std::size_t> clean_up_agents(const std::string& work, const IsolationOptions& modules) {
  std::error_code error;
  if (!fs::is_directory(work, error)) return refuse(work + ": no such folder");
  const auto lock = lock_work(work);
  TRY(lock);
  Reactor reactor;  // This reactor never runs, because nothing here is asynchronous.
  std::string names = "mesos";
  for (const auto& [name, containerizer] : modules.containerizers) names.append(",").append(name);
  std::string isolation;
  for (const auto& [name, isolator] : modules.isolators) isolation.append(name).append(",");
  const auto make = Containerizers::make(names, isolation, modules);
  TRY(make);
  // The path of meseta-init is needed to find meseta-docker next to it, which rescues the files
  // that would be deleted with a Docker container.
  const auto containerizers =
      (*make)(reactor, fs::path(own_program()).replace_filename("meseta-init"));
  std::size_t ended = 0;
  for (const auto& agent : fs::directory_iterator(work + "/agents", error)) {
    TaskFolder::drop_copies(agent.path().string());
    for (const TaskFolder& task : TaskFolder::leftovers(agent.path().string(), true)) {
      containerizers->of(task).destroy_now(task);
      ++ended;
    }
    PluginMounts::unmount_unused(agent.path().string(), modules.named_volumes);
    disconnect_orphans(fs::absolute(agent.path(), error).string());
    const auto has_volumes = forget_all_but_volumes(agent.path());
    TRY(has_volumes);
    if (*has_volumes) continue;
    // Remove the checkpoint, including the files that SQLite keeps next to the database.
    for (const char* const suffix : {"", "-wal", "-shm"}) {
      fs::remove(agent.path() / (std::string("checkpoint.db") + suffix), error);
      if (error) return refuse(agent.path().string() + ": " + error.message());
    }
  }
  AgentNetwork::remove(work);
  return ended;
}

}  // namespace meseta
