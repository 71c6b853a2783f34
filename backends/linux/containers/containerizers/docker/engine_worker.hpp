// EngineWorker runs the only thread of an agent that talks to the Docker engine.
//
// An engine that hangs therefore does not delay the other containerizers. All functions return at
// once, and any thread may call them. A failed request is retried, so the work continues when the
// engine is available again.
//
// The worker subscribes to the engine's events. An event reveals a container that the engine
// creates after its task has already ended. The end of the event stream shows that the engine is
// restarting.
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <utility>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/request.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

class EngineWorker {
 public:
  explicit EngineWorker(DockerOptions options);
  EngineWorker(const EngineWorker&) = delete;
  EngineWorker& operator=(const EngineWorker&) = delete;
  ~EngineWorker();  // Makes one last attempt at the pending removals.

  // Changes the resources of the container `name`, as soon as the container exists.
  void update(const std::string& name, const ContainerConfig& resources);
  // Removes the container `name` from the Docker engine at `socket`, if it exists there.
  void remove(const std::string& name, const std::string& socket);
  // From now on, removes every container that has the agent label `label` (see agent_label()) but
  // no task folder.
  void remove_orphans(const std::string& label);
  // From now on, removes the images that the agent with the folder `work` has pulled, whenever the
  // disk fills up.
  void limit_images(const std::string& work);

 private:
  struct Jobs {
    std::map<std::string, ContainerConfig> updates;  // The new resources, by container name.
    // The containers to remove. Each name maps to the socket of the container's engine.
    std::map<std::string, std::string> removals;
    std::set<std::string> labels;
    std::set<std::string> work_folders;
    bool sweep = false;  // True if all containers must be checked for orphans.
  };

  // Wakes the worker's thread, and starts it if necessary. The caller must hold the mutex.
  void wake();
  void run();
  // Waits until there may be work to do. Returns false if the worker must stop.
  [[nodiscard]] bool await_work();
  void take_jobs();
  void follow_events(DockerEngine& engine);
  void sweep(DockerEngine& engine);
  void note_created(DockerEngine& engine, const std::string& id, const JsonValue* labels);
  void note_if_orphan(const std::string& id, const JsonValue* labels);
  void remove_images(DockerEngine& engine);
  void send_updates(DockerEngine& engine);
  void send_removals(WaitLimit wait_limit);

  DockerOptions options_;
  Descriptor wake_event_;  // An eventfd that signals new jobs.
  Descriptor stop_event_;  // An eventfd that tells the thread to stop.
  std::mutex mutex_;
  Jobs incoming_;  // The jobs that the thread has not taken yet, guarded by `mutex_`.
  // The worker's thread, which the first job starts. Only this thread uses the members below.
  std::thread thread_;
  Jobs jobs_;
  // How often the engine has refused to remove each container, by container name.
  std::map<std::string, int> refusals_;
  std::optional<HttpCall> events_;
  std::chrono::steady_clock::time_point next_image_removal_;
  JsonLines lines_;  // The parser for the event stream in `events_`.
};

}  // namespace meseta
