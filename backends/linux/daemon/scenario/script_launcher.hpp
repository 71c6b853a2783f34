// ScriptLauncher runs the tasks of a scenario's workloads as real processes. Each process runs for
// as long, and ends in the way, that its TaskScript says.
//
// The frameworks of a scenario can therefore send the same messages as in the simulator. All tasks
// run as the user of this process and end when it ends, even if their framework uses checkpointing.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

class ScriptLauncher final : public HostLauncher {
 public:
  // `launcher` runs the shell commands.
  explicit ScriptLauncher(std::unique_ptr<HostLauncher> launcher)
      : launcher_(std::move(launcher)) {}

  [[nodiscard]] Result<void> add_agent(NodeId agent, std::string work,
                                       std::optional<Access> access) override {
    return launcher_->add_agent(agent, std::move(work), std::move(access));
  }
  void remove_agent(NodeId agent) override { launcher_->remove_agent(agent); }

  void launch(NodeId agent, const RunTask& run) override;
  void check(NodeId agent, const RunTask& run, CheckPurpose purpose) override {
    launcher_->check(agent, run, purpose);
  }
  void kill(NodeId agent, FrameworkId framework, const Text& task, Duration grace) override {
    launcher_->kill(agent, framework, task, grace);
  }
  void recover(NodeId agent, FrameworkId framework, const Text& task) override {
    launcher_->recover(agent, framework, task);
  }
  void reap(NodeId agent, FrameworkId framework, const Text& task) override {
    launcher_->reap(agent, framework, task);
  }
  void resize(NodeId agent, FrameworkId framework, const Text& task,
              const Resources& resources) override {
    launcher_->resize(agent, framework, task, resources);
  }
  void describe(NodeId agent, const std::vector<TaskId>& tasks,
                std::function<void(RunningContainers)> done) override {
    launcher_->describe(agent, tasks, std::move(done));
  }

 private:
  std::unique_ptr<HostLauncher> launcher_;
};

// Returns a shell command that behaves as `script` says, or an empty string if the launch must
// fail.
[[nodiscard]] std::string shell_line(const TaskScript& script);

}  // namespace meseta
