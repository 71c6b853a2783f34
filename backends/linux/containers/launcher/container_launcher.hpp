// ContainerLauncher runs the tasks of this computer's agents, each in a container.
//
// It gives each task a sandbox, lets the first containerizer that can run the task do so, remembers
// which one that was, and reports to the engine. All else is up to the containerizers.
//
//     task_start.cpp           from launch() to a container    task_resources.cpp  of executors
//     container_launcher.cpp   from there to its end           task_queries.cpp    for observers
//     agent_restarts.cpp       join, leave, recover            task_checks.cpp     their checks
#pragma once

#include <cstdint>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/kept_files.hpp"
#include "backends/linux/containers/containerizers/containerizers.hpp"
#include "backends/linux/containers/launcher/driver_variables.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/containers/launcher/parent_sandboxes.hpp"
#include "backends/linux/containers/launcher/task_launch.hpp"
#include "backends/linux/containers/launcher/task_order.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "modules/hook.hpp"

namespace meseta {

class ImageHealth;
class PluginMounts;

class ContainerLauncher final : public HostLauncher {
 public:
  // `init`: path of meseta-init. Checkpointed tasks end when there was no agent for
  // `recovery_timeout`. `observer` is told each step of a container.
  ContainerLauncher(
      Reactor& reactor, std::string init, Duration recovery_timeout = minutes(15),
      const Containerizers::Factory& containerizers = Containerizers::plain_processes(),
      SandboxOptions sandboxes = {}, ContainerObserver observer = {},
      std::shared_ptr<Hook> hook = nullptr, DriverVariables drivers = {})
      : reactor_(reactor),
        recovery_timeout_(recovery_timeout),
        containerizers_(containerizers(reactor, init)),
        sandboxes_(std::move(sandboxes)),
        observer_(std::move(observer)),
        hook_(std::move(hook)),
        drivers_(std::move(drivers)) {}

  // By default they are in the agent's folder `work`.
  [[nodiscard]] static KeptFiles kept_files(const SandboxOptions& options,
                                            const std::string& work) {
    return {.layers = options.image_store.empty() ? work + "/images" : options.image_store,
            .fetched = options.fetch_cache.empty() ? work + "/fetched" : options.fetch_cache};
  }

  [[nodiscard]] Result<void> join(NodeId agent, std::string work,
                                  std::optional<Access> access) override;
  void leave(NodeId agent) override;

  void launch(NodeId agent, const RunTask& run) override;
  void check(NodeId agent, const RunTask& run, CheckPurpose purpose) override;
  void kill(NodeId agent, FrameworkId framework, const Text& task, Duration grace) override;
  void recover(NodeId agent, FrameworkId framework, const Text& task) override;
  void reap(NodeId agent, FrameworkId framework, const Text& task) override;
  void resize(NodeId agent, FrameworkId framework, const Text& task,
              const Resources& resources) override;
  [[nodiscard]] Result<void> admit(NodeId agent, FrameworkId framework,
                                   const TaskInfo& task) override;
  [[nodiscard]] std::string container_of(NodeId agent, FrameworkId framework,
                                         const Text& executor) const override;
  [[nodiscard]] std::map<std::string, std::string> networks(NodeId agent) const override;
  void describe(NodeId agent, const std::vector<TaskId>& tasks,
                std::function<void(RunningContainers)> done) override;
  void describe_cheaply(NodeId agent, const std::vector<TaskId>& tasks,
                        std::function<void(RunningContainers)> done) override;
  [[nodiscard]] services::Abilities abilities() const override {
    return containerizers_->abilities();
  }
  [[nodiscard]] std::optional<api::ContainerFacts> find_container(
      NodeId agent, const TaskId& task, const std::string& executor) const override;
  [[nodiscard]] std::optional<StartedContainer> find_started(NodeId agent,
                                                             const TaskId& task) const override;
  bool evict(NodeId agent, const TaskId& task, const std::string& container,
             const std::string& why) override;
  void listen(const Listener& listener) override { listeners_.push_back(listener); }
  void on_full_disk(const MakeRoom& make_room) override { make_room_ = make_room; }

 private:
  [[nodiscard]] static std::string lock_of(const std::string& work) { return work + "/lock"; }
  [[nodiscard]] static ContainerEnd killed_early();
  void sweep(NodeId agent);

  struct Key {
    NodeId agent;
    FrameworkId framework;
    Text task;
    friend auto operator<=>(const Key&, const Key&) = default;
  };
  struct Agent {
    std::string work;
    std::optional<Access> access;
    int lock = -1;  // Descriptor of the lock by which containers know that the agent is there.
    ParentSandboxes parents;
    std::shared_ptr<PluginMounts> mounts;
    TaskOrder order;
  };
  struct Task {
    TaskFolder folder;
    bool outlives = false;                         // It goes on without the agent's process.
    std::uint64_t launch = 0;                      // Its number among all launches.
    std::future<Result<TaskLaunch::Ready>> ready;  // Valid while another thread prepares it.
    std::optional<Duration> killed;          // Grace of a kill, which can come during that time.
    Containerizer* containerizer = nullptr;  // Null while it is prepared.
    std::string container;                   // Id of the container,
    std::string parent;                      // and of that of its group's executor.
    std::string executor;                    // Id; empty if the task was recovered.
    Time since;                              // When the program started, or was recovered.
    bool started = false;                    // Whether its program runs.
    bool had_cpus_max = false;
    std::optional<Limitation> eviction;
    bool may_have_volumes = true;       // Persistent ones.
    std::vector<std::string> warnings;  // About ignored fields; none if the task was recovered.
    std::shared_ptr<ExecutorSecrets> secrets;  // As in TaskLaunch.
    std::string health_failure;                // Of the latest health check that has failed.
    const char* cause = "";                    // See api::ContainerFacts.
    bool unhealthy = false;                    // None has passed since then.
    bool has_read_image_check = false;
    std::shared_ptr<ImageHealth> image_health;  // Null unless the image has a check that is used.
  };

  // Hides the words of the task's command in a message, if that command is sensitive.
  [[nodiscard]] std::string without_secret_words(const Key& key, std::string text) const;
  [[nodiscard]] Result<TaskLaunch> describe_launch(NodeId agent, const RunTask& run) const;
  // Sets `launch.secrets`. Refused: the executor has secrets of another role.
  [[nodiscard]] Result<void> join_executor(const Key& key, TaskLaunch& launch);
  [[nodiscard]] Result<void> join_group(NodeId agent, const RunTask& run, ContainerLaunch& launch);
  void recover_order(const Key& key, const Task& task);
  void prepare(const Key& key, std::uint64_t number, TaskLaunch launch);
  void prepared(const Key& key, std::uint64_t launch, const ContainerSteps& steps);
  void begin(const Key& key, Task& task, TaskLaunch::Ready ready);
  // The task has no containerizer until plugins have mounted its volumes.
  void mount_volumes(const Key& key, TaskLaunch::Ready ready);
  void end_unlaunched(const Key& key, Task& task, ContainerEnd end);
  void remove_and_report(const Key& key, const Task& task, const ContainerEnd& end);
  [[nodiscard]] Containerizer::Callbacks callbacks(const Key& key, const std::string& container);
  void watch(const Key& key, const Task& task);
  void started(const Key& key, const std::string& container);
  void ended(const Key& key, const std::string& container, ContainerEnd end);
  void report(const Key& key, const ContainerEnd& end);
  void report_check(const Key& key, CheckPurpose purpose, std::optional<std::int32_t> value);
  // Reports the next verdict of the image's HEALTHCHECK. `arguments` are the words of the task's
  // check command, which api/image_check.hpp describes.
  void check_by_image(const Key& key, Task& task, const Ref<TaskInfo>& info,
                      const std::vector<std::string>& arguments);
  void run_image_check(const Key& key, const Task& task, const Ref<TaskInfo>& info);
  void report_steps(const Key& key, const std::string& container,
                    const ContainerSteps& steps) const;
  // Null: the task is unknown, or has another container.
  [[nodiscard]] Task* find(const Key& key, const std::string& container);
  [[nodiscard]] std::vector<std::pair<Containerizer*, std::string>> containers_of(
      NodeId agent, const std::vector<TaskId>& tasks) const;

  Reactor& reactor_;
  Duration recovery_timeout_;
  std::shared_ptr<Containerizers> containerizers_;
  SandboxOptions sandboxes_;
  ContainerObserver observer_;
  std::shared_ptr<Hook> hook_;
  DriverVariables drivers_;
  std::vector<Listener> listeners_;
  MakeRoom make_room_;
  std::map<NodeId, Agent> agents_;
  std::map<Key, Task> tasks_;
  // The words of each sensitive command, until the end of its task is reported.
  std::map<Key, std::vector<std::string>> secret_words_;
  // Checkpointed tasks with a warning, from their end until they are reaped. A short task can end
  // before its first status is durable and sent.
  std::map<Key, api::ContainerFacts> warned_;
  std::uint64_t launches_ = 0;
};

}  // namespace meseta
