// ContainerLauncher runs the tasks of this machine's agents, each in a container.
//
// It gives each task a sandbox, launches the task with the first containerizer that accepts it,
// records which containerizer that was, and reports to the engine. The containerizers do the rest.
// The implementation is split into these files:
//
//     task_start.cpp           from launch() until the task has a container
//     container_launcher.cpp   from then until the container has ended
//     agent_restarts.cpp       add_agent(), remove_agent() and recover()
//     task_resources.cpp       changes to the resources of executors
//     task_queries.cpp         queries about running containers
//     task_checks.cpp          health checks and other checks
#pragma once

#include <cstdint>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/download_caches.hpp"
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
  // `init` is the path of meseta-init. Checkpointed tasks are stopped when no agent has been
  // running for `recovery_timeout`. `observer` is called for each step in the life of a container.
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

  // Returns the folders of the image layers and the fetch caches. Unless `options` names other
  // folders, they are in the agent's folder `work`.
  [[nodiscard]] static DownloadCaches kept_files(const SandboxOptions& options,
                                                 const std::string& work) {
    return {.layers = options.image_store.empty() ? work + "/images" : options.image_store,
            .fetched = options.fetch_cache.empty() ? work + "/fetched" : options.fetch_cache};
  }

  [[nodiscard]] Result<void> add_agent(NodeId agent, std::string work,
                                       std::optional<Access> access) override;
  void remove_agent(NodeId agent) override;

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
  void add_listener(const Listener& listener) override { listeners_.push_back(listener); }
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
    // The descriptor of the file lock by which containers can tell that the agent is running.
    int lock = -1;
    ParentSandboxes parents;
    std::shared_ptr<PluginMounts> mounts;
    TaskOrder order;
  };
  struct Task {
    TaskFolder folder;
    bool outlives_agent = false;  // True if the task keeps running without the agent's process.
    // The sequence number of the task's launch among all launches of this launcher.
    std::uint64_t launch = 0;
    // The result of preparing the container. The future is valid while another thread prepares it.
    std::future<Result<TaskLaunch::Ready>> ready;
    // The grace period of the task's kill, or nullopt if it was not killed. A kill can arrive while
    // the container is still being prepared.
    std::optional<Duration> kill_grace;
    // The containerizer that runs the task. It is null while the container is being prepared.
    Containerizer* containerizer = nullptr;
    std::string container;  // The id of the task's container.
    // The container id of the task group's executor, or empty if the task is in no group.
    std::string parent;
    std::string executor;  // The id of the task's executor, or empty if the task was recovered.
    Time started_at;       // The time at which the task's program started or was recovered.
    bool started = false;  // True once the task's program has started.
    bool had_cpus_max = false;
    std::optional<Limitation> eviction;
    bool may_have_volumes = true;  // False if the container is known to have no persistent volumes.
    // The warnings about fields of the task that are ignored. A recovered task has no warnings.
    std::vector<std::string> warnings;
    // The view of the secret store that the task's executor has. It is null if the task has no
    // executor or the agent has no secret store.
    std::shared_ptr<ExecutorSecrets> secrets;
    std::string health_failure;  // The description of the most recent failed health check.
    // A keyword for the cause of a failed launch, such as a failed pull, or empty. See
    // api::ContainerFacts.
    const char* cause = "";
    bool unhealthy = false;  // True if the most recent health check has failed.
    bool has_read_image_check = false;
    // The state of the image's HEALTHCHECK. It is null unless the image has a check and the task
    // uses it.
    std::shared_ptr<ImageHealth> image_health;
  };

  // Returns `text` with the words of the task's command hidden, if that command is sensitive.
  [[nodiscard]] std::string without_secret_words(const Key& key, std::string text) const;
  [[nodiscard]] Result<TaskLaunch> describe_launch(NodeId agent, const RunTask& run) const;
  // Sets `launch.secrets` to the secrets of the task's executor. Returns an error if the executor
  // has already read secrets of another role.
  [[nodiscard]] Result<void> join_executor(const Key& key, TaskLaunch& launch);
  [[nodiscard]] Result<void> join_group(NodeId agent, const RunTask& run, ContainerLaunch& launch);
  void recover_order(const Key& key, const Task& task);
  void prepare(const Key& key, std::uint64_t number, TaskLaunch launch);
  void on_prepared(const Key& key, std::uint64_t launch, const ContainerSteps& steps);
  void start_container(const Key& key, Task& task, TaskLaunch::Ready ready);
  // Lets volume plugins mount the task's volumes, and then continues the launch. Until then, the
  // task's `containerizer` stays null.
  void mount_volumes(const Key& key, TaskLaunch::Ready ready);
  void end_unlaunched(const Key& key, Task& task, ContainerEnd end);
  void remove_and_report(const Key& key, const Task& task, const ContainerEnd& end);
  [[nodiscard]] Containerizer::Callbacks callbacks(const Key& key, const std::string& container);
  void watch(const Key& key, const Task& task);
  void on_started(const Key& key, const std::string& container);
  void on_ended(const Key& key, const std::string& container, ContainerEnd end);
  void report(const Key& key, const ContainerEnd& end);
  void report_check(const Key& key, CheckPurpose purpose, std::optional<std::int32_t> value);
  // Reports the next health result from the image's HEALTHCHECK. `arguments` are the words of the
  // task's check command, which api/image_check.hpp describes.
  void report_image_health(const Key& key, Task& task, const Ref<TaskInfo>& info,
                           const std::vector<std::string>& arguments);
  void run_image_check(const Key& key, const Task& task, const Ref<TaskInfo>& info);
  void report_steps(const Key& key, const std::string& container,
                    const ContainerSteps& steps) const;
  // Returns the task `key`, or null if it is unknown or its container is not `container`.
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
  // The words of each task's sensitive command. An entry is kept until the end of its task is
  // reported.
  std::map<Key, std::vector<std::string>> secret_words_;
  // The facts about ended checkpointed tasks that have a warning or a failure cause. They are kept
  // until the task is reaped, because a short task can end before its first status update is stored
  // and sent.
  std::map<Key, api::ContainerFacts> ended_facts_;
  std::uint64_t launches_ = 0;
};

}  // namespace meseta
