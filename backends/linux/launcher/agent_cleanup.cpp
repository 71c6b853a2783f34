#include "backends/linux/launcher/agent_cleanup.hpp"

#include <filesystem>
#include <system_error>

#include "backends/linux/containerizers/container_network.hpp"
#include "backends/linux/containerizers/containerizers.hpp"
#include "backends/linux/os/file_lock.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace fs = std::filesystem;

Result<std::size_t> clean_up_agents(const std::string& work, const IsolationOptions& modules) {
  std::error_code error;
  if (!fs::is_directory(work, error)) return refuse(work + ": no such folder");
  const auto lock = lock_work(work);
  TRY(lock);
  Reactor reactor;  // It never runs: nothing here is asynchronous.
  std::string names = "mesos";
  for (const auto& [name, its] : modules.containerizers) names.append(",").append(name);
  std::string isolation;
  for (const auto& [name, its] : modules.isolators) isolation.append(name).append(",");
  const auto make = Containerizers::make(names, isolation, modules);
  TRY(make);
  const auto containerizers = (*make)(reactor, "");
  std::size_t ended = 0;
  for (const auto& agent : fs::directory_iterator(work + "/agents", error)) {
    TaskFolder::drop_copies(agent.path().string());
    for (const TaskFolder& task : TaskFolder::leftovers(agent.path().string(), true)) {
      containerizers->of(task).destroy_now(task);
      ++ended;
    }
    disconnect_orphans(fs::absolute(agent.path(), error).string());
    // With the files that SQLite has beside the database.
    for (const char* const suffix : {"", "-wal", "-shm"}) {
      fs::remove(agent.path() / (std::string("checkpoint.db") + suffix), error);
      if (error) return refuse(agent.path().string() + ": " + error.message());
    }
  }
  return ended;
}

}  // namespace meseta
