// HostLauncher is a Launcher that runs real tasks on this machine, where each agent has its own
// work folder.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/container_status.hpp"
#include "backends/linux/containers/containerizers/container_launch.hpp"
#include "backends/linux/io/net/executor_tokens.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/result.hpp"
#include "engine/ports/launcher.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta {

class HostLauncher : public Launcher {
 public:
  // Access says how the tasks and executors of an agent reach the agent, and how executors
  // authenticate.
  struct Access {
    std::string endpoint;  // The agent's address, as HOST:PORT.
    std::string pid;       // The agent's address in the format of Mesos: `slave(1)@HOST:PORT`.
    ExecutorTokens tokens;
    // Returns the tasks of a custom executor. `process` is the name under which the executor's
    // process was launched.
    std::function<std::vector<Ref<TaskInfo>>(FrameworkId, const Text& process)> tasks_of = nullptr;
  };

  // Registers an agent that is starting and keeps its tasks below `work`. Before this function
  // returns, it removes the tasks that should have ended with the previous agent process. Without
  // `access`, the agent cannot run executors. Returns an error if another process has an agent in
  // that folder.
  [[nodiscard]] virtual Result<void> add_agent(NodeId agent, std::string work,
                                               std::optional<Access> access) = 0;
  // Unregisters an agent whose process is ending, and stops its tasks that are not checkpointed.
  // Nothing is reported to the agent afterwards.
  virtual void remove_agent(NodeId agent) = 0;

  // Returns the id of the container in which a custom executor runs, or an empty string if the
  // executor does not run here.
  [[nodiscard]] virtual std::string container_of(NodeId /*agent*/, FrameworkId /*framework*/,
                                                 const Text& /*executor*/) const {
    return {};
  }

  // Prepares a running custom executor for a new task. It checks the task's role and GPU cards
  // against the executor's. It also gives the executor the task's persistent volumes, until a later
  // resize() omits them. If an error is returned, the task must not be delivered to the executor.
  [[nodiscard]] virtual Result<void> admit(NodeId /*agent*/, FrameworkId /*framework*/,
                                           const TaskInfo& /*task*/) {
    return {};
  }

  struct RunningContainer {
    std::string id;
    ContainerStatus status;
    ContainerUsage usage;
  };
  using RunningContainers = std::vector<std::optional<RunningContainer>>;
  // Calls `done` on the reactor's thread with the container of each task, in the order of `tasks`.
  // An entry is nullopt if the task has no running container.
  virtual void describe(NodeId /*agent*/, const std::vector<TaskId>& tasks,
                        std::function<void(RunningContainers)> done) {
    done(RunningContainers(tasks.size()));
  }
  // Works like describe(), but may skip measuring disks and networks.
  virtual void describe_cheaply(NodeId agent, const std::vector<TaskId>& tasks,
                                std::function<void(RunningContainers)> done) {
    describe(agent, tasks, std::move(done));
  }
  // Returns the path of the network namespace for each container that has its own, by container id.
  [[nodiscard]] virtual std::map<std::string, std::string> networks(NodeId /*agent*/) const {
    return {};
  }
  // Returns what is known without waiting about the container in which `task` runs: the task's own
  // container, or the container of the custom executor `executor`. In the result, `ip` is empty if
  // the container uses the agent's address, and `executor` is empty for a recovered task.
  [[nodiscard]] virtual std::optional<api::ContainerFacts> find_container(
      NodeId /*agent*/, const TaskId& /*task*/, const std::string& /*executor*/) const {
    return std::nullopt;
  }

  // Returns the features that this launcher can provide to tasks. A launcher that runs no
  // containers reports no features.
  [[nodiscard]] virtual services::Abilities abilities() const { return {}; }

  // Kills the task's container at once, to take back its revocable resources. Returns false if the
  // task has no container with this id, or if the container is already being evicted.
  virtual bool evict(NodeId /*agent*/, const TaskId& /*task*/, const std::string& /*container*/,
                     const std::string& /*why*/) {
    return false;
  }

  // StartedContainer describes a container whose program has started.
  struct StartedContainer {
    int init = 0;         // The pid of the container's meseta-init or meseta-docker.
    std::string program;  // The path of the program that runs as `init`.
    std::string folder;   // The path of the container's TaskFolder.
    std::string sandbox;
    // The secret store for the containers that are nested in this container.
    std::shared_ptr<const SecretResolver> secret_resolver;
    // The role whose secrets the container's executor may read (see ExecutorSecrets). Empty if
    // there is no executor or the role is unknown.
    std::string executor_role;
  };
  [[nodiscard]] virtual std::optional<StartedContainer> find_started(NodeId /*agent*/,
                                                                     const TaskId& /*task*/) const {
    return std::nullopt;
  }

  // A Listener is notified of each task's start and end before the agent is. If a callback returns
  // true, the agent is not notified.
  struct Listener {
    std::function<bool(NodeId, const TaskId&)> started;
    std::function<bool(NodeId, const TaskEnded&)> ended;
  };
  virtual void add_listener(const Listener& /*listener*/) {}

  // A function that frees disk space. A launch that finds the disk full calls it once, and
  // continues when `done` is called.
  using MakeRoom = std::function<void(std::function<void()> done)>;
  virtual void on_full_disk(const MakeRoom& /*make_room*/) {}
};

using MakeLauncher = std::function<std::unique_ptr<HostLauncher>(Reactor&)>;

}  // namespace meseta
