// EngineWorker is the only thread of an agent that talks to the Docker engine.
//
// So an engine that hangs delays no other containerizer. All functions return at once, and any
// thread may call them. A request that fails is repeated, so work goes on when the engine is back.
//
// The worker follows the engine's events. They show a container that the engine creates after its
// task has ended, and their end shows that the engine restarts.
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
  ~EngineWorker();  // Tries the removals once more.

  // Gives the container other resources, as soon as it exists.
  void update(const std::string& name, const ContainerConfig& resources);
  // Makes sure that the engine at `socket` has no such container.
  void remove(const std::string& name, const std::string& socket);
  // From now on removes containers that have this label (agent_label) and no folder.
  void remove_orphans(const std::string& label);
  // From now on removes the pulled images of the agent in this folder when the disk fills up.
  void limit_images(const std::string& work);

 private:
  struct Jobs {
    std::map<std::string, ContainerConfig> updates;  // By the name of the container.
    std::map<std::string, std::string> removals;     // Sockets by the name of the container.
    std::set<std::string> labels;
    std::set<std::string> works;
    bool sweep = false;  // All containers have to be looked at.
  };

  void wake();  // The mutex is held.
  void run();
  [[nodiscard]] bool await_work();  // False: the worker stops.
  void take_jobs();
  void follow_events(DockerEngine& engine);
  void sweep(DockerEngine& engine);
  void note_created(DockerEngine& engine, const std::string& id, const JsonValue* labels);
  void note_if_orphan(const std::string& id, const JsonValue* labels);
  void remove_images(DockerEngine& engine);
  void send_updates(DockerEngine& engine);
  void send_removals(WaitLimit wait_limit);

  DockerOptions options_;
  Descriptor woken_;    // An eventfd.
  Descriptor stopped_;  // An eventfd.
  std::mutex mutex_;
  Jobs incoming_;       // Guarded by the mutex.
  std::thread thread_;  // Started by the first job. It owns the members below.
  Jobs jobs_;
  std::map<std::string, int> refusals_;  // Of removals, by the name of the container.
  std::optional<HttpCall> events_;
  std::chrono::steady_clock::time_point next_image_removal_;
  JsonLines lines_;  // Of the events.
};

}  // namespace meseta
