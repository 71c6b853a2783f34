// HostLauncher is a launcher on this computer, where each agent has a folder.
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
  // How the tasks and executors of an agent reach it, and how executors authenticate.
  struct Access {
    std::string endpoint;  // HOST:PORT.
    std::string pid;       // The agent as Mesos names it: `slave(1)@HOST:PORT`.
    ExecutorTokens tokens;
    // The tasks of the custom executor whose process this is.
    std::function<std::vector<Ref<TaskInfo>>(FrameworkId, const Text& process)> tasks_of = nullptr;
  };

  // The process of an agent begins, which keeps its tasks below `work`. When this returns, none is
  // left of the tasks that should have ended with the process before. Without `access` the agent
  // runs no executors. Refused: another process has an agent there.
  [[nodiscard]] virtual Result<void> join(NodeId agent, std::string work,
                                          std::optional<Access> access) = 0;
  // The process ends, and with it the tasks that are not checkpointed. Reports nothing more.
  virtual void leave(NodeId agent) = 0;

  // The id of the container in which a custom executor runs. Empty: it does not run here.
  [[nodiscard]] virtual std::string container_of(NodeId /*agent*/, FrameworkId /*framework*/,
                                                 const Text& /*executor*/) const {
    return {};
  }

  // Checks the task's role and cards against those of its custom executor, and gives that the
  // task's persistent volumes, until a resize leaves them out. Refused: the task must not reach the
  // executor.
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
  // Calls `done` on the reactor's thread with the container of each task, in the same order. None:
  // the task has no container that runs.
  virtual void describe(NodeId /*agent*/, const std::vector<TaskId>& tasks,
                        std::function<void(RunningContainers)> done) {
    done(RunningContainers(tasks.size()));
  }
  // The same, but it need not measure disks and networks.
  virtual void describe_cheaply(NodeId agent, const std::vector<TaskId>& tasks,
                                std::function<void(RunningContainers)> done) {
    describe(agent, tasks, std::move(done));
  }
  // The paths of the network namespaces of containers that have their own, by container id.
  [[nodiscard]] virtual std::map<std::string, std::string> networks(NodeId /*agent*/) const {
    return {};
  }
  // The container in which the task runs, as far as it is known at once: its own, or that of
  // `executor`, a custom executor. The address is not set, nor the executor of a recovered task.
  [[nodiscard]] virtual std::optional<api::ContainerFacts> find_container(
      NodeId /*agent*/, const TaskId& /*task*/, const std::string& /*executor*/) const {
    return std::nullopt;
  }

  // Returns what tasks can have here. A launcher that runs no containers knows of nothing.
  [[nodiscard]] virtual services::Abilities abilities() const { return {}; }

  // Kills the task's container at once, to take back its revocable resources. False: the task has
  // no container with this id, or it is being evicted already.
  virtual bool evict(NodeId /*agent*/, const TaskId& /*task*/, const std::string& /*container*/,
                     const std::string& /*why*/) {
    return false;
  }

  // A container whose program runs.
  struct StartedContainer {
    int init = 0;         // The process id of its init,
    std::string program;  // and the path of that program.
    std::string folder;   // See TaskFolder.
    std::string sandbox;
    std::shared_ptr<const SecretResolver> secret_resolver;  // For containers nested in it.
    std::string executor_role;  // See ExecutorSecrets. Empty: no executor, or unknown.
  };
  [[nodiscard]] virtual std::optional<StartedContainer> find_started(NodeId /*agent*/,
                                                                     const TaskId& /*task*/) const {
    return std::nullopt;
  }

  // Hears of each task before its agent does. True: the agent is not told.
  struct Listener {
    std::function<bool(NodeId, const TaskId&)> started;
    std::function<bool(NodeId, const TaskEnded&)> ended;
  };
  virtual void listen(const Listener& /*listener*/) {}

  // A launch that finds the disk full calls this once, and goes on when `done` is called.
  using MakeRoom = std::function<void(std::function<void()> done)>;
  virtual void on_full_disk(const MakeRoom& /*make_room*/) {}
};

using MakeLauncher = std::function<std::unique_ptr<HostLauncher>(Reactor&)>;

}  // namespace meseta
