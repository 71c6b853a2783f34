// IdleLauncher is a launcher without processes. Every task starts at once. It also finishes at
// once, unless its name begins with kLasting. Then it runs until it is killed.
#pragma once

#include "backends/linux/containers/launcher/host_launcher.hpp"

namespace meseta::bench {

class IdleLauncher final : public HostLauncher {
 public:
  static constexpr std::string_view kLasting = "a-service-that-lasts";

  explicit IdleLauncher(Reactor& reactor) : reactor_(reactor) {}

  Result<void> add_agent(NodeId, std::string, std::optional<Access>) override { return {}; }
  void remove_agent(NodeId) override {}

  void launch(NodeId agent, const RunTask& run) override {
    const Time now = reactor_.clock().now();
    reactor_.loop().post(agent, TaskStarted{run.framework, run.task->name}, now);
    if (run.task->name.view().starts_with(kLasting)) return;
    reactor_.loop().post(agent, TaskEnded{.framework = run.framework, .task = run.task->name}, now);
  }
  void check(NodeId, const RunTask&, CheckPurpose) override {}
  void kill(NodeId agent, FrameworkId framework, const Text& task, Duration) override {
    if (!task.view().starts_with(kLasting)) return;
    reactor_.loop().post(agent, TaskEnded{framework, task, TaskState::Killed},
                         reactor_.clock().now());
  }
  void recover(NodeId, FrameworkId, const Text&) override {}
  void reap(NodeId, FrameworkId, const Text&) override {}
  void resize(NodeId, FrameworkId, const Text&, const Resources&) override {}

  // Each task uses a varying part of a processor, and of its memory.
  void describe(NodeId, const std::vector<TaskId>& tasks,
                std::function<void(RunningContainers)> done) override {
    const auto now = static_cast<std::uint64_t>(reactor_.clock().now().ns);
    const ContainerUsage usage{.cpus_user_time_secs = static_cast<double>(now) / 2e11,
                               .cpus_limit = 0.01,
                               .cpus_nr_periods = now >> 27U,
                               .cpus_nr_throttled = now >> 31U,
                               .mem_limit_bytes = 8U << 20U,
                               .mem_rss_bytes = now % (8U << 20U)};
    done(RunningContainers(tasks.size(), RunningContainer{.usage = usage}));
  }

  // So that pages are as long as with real tasks.
  [[nodiscard]] std::optional<api::ContainerFacts> find_container(
      NodeId, const TaskId& task, const std::string&) const override {
    if (!task.name.view().starts_with(kLasting)) return std::nullopt;
    return api::ContainerFacts{.executor = task.name.str(),
                               .container = std::string(32, 'c'),
                               .pid = 12'345,
                               .ip = "127.0.0.1"};
  }

 private:
  Reactor& reactor_;
};

}  // namespace meseta::bench
