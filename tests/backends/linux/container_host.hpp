// ContainerHost is a ContainerLauncher for tests that runs commands in containers.
#pragma once

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/client_task.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/resources/json_value.hpp"
#include "tests/backends/linux/container_props.hpp"
#include "tests/backends/linux/container_task.hpp"
#include "tests/backends/linux/temp_folder.hpp"
#include "tests/backends/linux/waiting.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta {

class ContainerHost {
 public:
  struct Ran {
    TaskEnded end;
    std::string out;
    std::string sandbox;
  };

  explicit ContainerHost(const std::string& isolation, const IsolationOptions& options = {},
                         const std::string& containerizers = "mesos") {
    auto made = Containerizers::make(containerizers, isolation, without_registry(options));
    EXPECT_TRUE(made.has_value()) << made.error().message;
    launcher_ = std::make_unique<ContainerLauncher>(
        reactor_, MESETA_INIT, minutes(15), *made, SandboxOptions(),
        [this](const ContainerEvent& event) { steps_.push_back(event.step); });
    agent_ = reactor_.loop().add(recorder_);
    EXPECT_TRUE(launcher_->add_agent(agent_, work_.path(), {}).has_value());
  }
  ~ContainerHost() { leave(); }
  ContainerHost(const ContainerHost&) = delete;
  ContainerHost& operator=(const ContainerHost&) = delete;

  void leave() { launcher_->remove_agent(agent_); }  // The agent's process ends.
  // `container` has fields of a ContainerInfo, such as `"hostname": "a"`.
  void launch(const std::string& command, const std::string& container = "",
              const std::string& user = "") {
    launch_described(
        command,
        R"(, "container": {"type": "MESOS")" + (container.empty() ? "" : ", " + container) + "}",
        user);
  }
  // `more` has further fields of the TaskInfo, with a comma in front.
  void launch_described(const std::string& command, const std::string& more,
                        const std::string& user) {
    launch_task({.name = Text("t"), .user = Text(user)}, command, more);
  }
  void launch_task(TaskInfo info, const std::string& command, const std::string& more) {
    launch_json(std::move(info),
                R"({"command": {"value": )" + json_quoted(command) + "}" + more + "}");
  }
  void launch_json(TaskInfo info, const std::string& json, bool outlives = false) {
    RunTask run = run_of(kFramework, std::move(info), json);
    run.checkpoint = outlives;
    launcher_->launch(agent_, run);
  }
  void begin_check(const std::string& command, Duration timeout = seconds(20)) {
    launcher_->check(agent_, checked_by(kFramework, command, timeout), CheckPurpose::Health);
  }
  std::optional<std::int32_t> check(const std::string& command, Duration timeout = seconds(20)) {
    begin_check(command, timeout);
    EXPECT_TRUE(heard<TaskChecked>());
    const auto answers = recorder_.all<TaskChecked>();
    recorder_.heard.clear();
    return answers.empty() ? std::nullopt : answers.front().event.as<TaskChecked>().value;
  }
  void kill(Duration grace = {}) { launcher_->kill(agent_, kFramework, Text("t"), grace); }
  void reap() { launcher_->reap(agent_, kFramework, Text("t")); }
  [[nodiscard]] std::optional<int> init() const {
    return InitFolder(TaskFolder(work_.path(), kFramework, Text("t")).path()).pid();
  }
  void resize(const std::string& resources) {
    launcher_->resize(agent_, kFramework, Text("t"), *parse_resources(resources));
  }
  [[nodiscard]] ContainerUsage usage() {
    std::optional<HostLauncher::RunningContainers> found;
    launcher_->describe(agent_, {{kFramework, Text("t")}}, [&](auto all) { found = all; });
    EXPECT_TRUE(comes_to([&] { return found.has_value(); }));
    return found && found->at(0) ? found->at(0)->usage : ContainerUsage();
  }

  [[nodiscard]] bool comes_to(const auto& holds) { return eventually(reactor_, holds); }
  template <EventType T>
  [[nodiscard]] bool heard(Duration most = kWaitMax) {
    const auto has_come = [this] { return !recorder_.all<T>().empty(); };
    return eventually(reactor_, has_come, most);
  }

  // The usage of a container after the command. The container runs until it is killed.
  ContainerUsage usage_after(const std::string& command) {
    launch(command + "; touch done; sleep 1000");
    EXPECT_TRUE(heard<TaskStarted>());
    EXPECT_TRUE(comes_to([&] { return std::filesystem::exists(sandbox() + "/done"); }));
    return usage();
  }

  Ran end() {
    EXPECT_TRUE(heard<TaskEnded>());
    const auto ends = recorder_.all<TaskEnded>();
    if (ends.empty()) return {};
    Ran ran{.end = ends.front().event.as<TaskEnded>(), .out = {}, .sandbox = sandbox()};
    for (const char* const file : {"/stdout", "/stderr"})
      ran.out += read_file(ran.sandbox + file).value_or("");
    recorder_.heard.clear();
    return ran;
  }
  Ran run(const std::string& command, const std::string& container = "",
          const std::string& user = "") {
    launch(command, container, user);
    return end();
  }

  // The sandbox of the latest task.
  [[nodiscard]] std::string sandbox() const {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(work_.path())) {
      if (entry.path().filename() == "latest") return std::filesystem::canonical(entry.path());
    }
    return {};
  }
  [[nodiscard]] const TempFolder& work() const { return work_; }
  [[nodiscard]] const std::vector<ContainerStep>& steps() const { return steps_; }

 private:
  static constexpr FrameworkId kFramework{1, 2};

  TempFolder work_;
  std::vector<ContainerStep> steps_;
  Reactor reactor_;
  contracts::Recorder recorder_;
  std::unique_ptr<ContainerLauncher> launcher_;
  NodeId agent_;
};

}  // namespace meseta
