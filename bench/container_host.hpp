// ContainerHost is an agent's launcher with sleeping tasks, for benchmarks.
#pragma once

#include <sched.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "api/client_task.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "bench/programs.hpp"
#include "engine/base/check.hpp"
#include "engine/event/outbox.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::bench {

namespace fs = std::filesystem;

inline constexpr const char* kIsolation =
    "namespaces/pid,namespaces/ipc,filesystem/linux,cgroups/cpu,cgroups/mem,cgroups/pids";
inline constexpr const char* kContainedTask = R"({"command": {"shell": false, "value": "/bin/sleep",
  "arguments": ["sleep", "1000"]}, "container": {"type": "MESOS",
  "mesos": {"image": {"type": "DOCKER", "docker": {"name": "sleeper"}}}}})";

// Root in an unprivileged container cannot.
inline bool can_make_containers() {
  bool can = false;
  std::thread([&can] { can = unshare(CLONE_NEWNS) == 0; }).join();
  return can && geteuid() == 0;
}

struct Counter final : Component {
  void handle(const Event& event, Time, Outbox&) override {
    if (event.kind() == kind_of<TaskStarted>) ++started;
    if (event.kind() == kind_of<TaskEnded>) ++ended;
  }
  std::uint32_t started = 0;
  std::uint32_t ended = 0;
};

// An agent's launcher with sleeping tasks.
class ContainerHost {
 public:
  struct Way {
    std::string containerizer = "mesos";
    std::string isolation;
    DockerOptions docker;
    PortMappingOptions port_mapping;
  };

  // `task`: a TaskInfo in JSON.
  ContainerHost(const std::string& root, const Way& way, const char* task)
      : work_(root + "/" + way.containerizer + std::to_string(way.isolation.size())),
        description_(task),
        launcher_(reactor_, init(), minutes(15),
                  *Containerizers::make(
                      way.containerizer, way.isolation,
                      {.images = root + "/images", .port_mapping = way.port_mapping}, way.docker)) {
    fs::create_directories(work_);
    agent_ = reactor_.loop().add(counter_);
    CHECK(launcher_.add_agent(agent_, work_, {}).has_value());
  }
  ~ContainerHost() { launcher_.remove_agent(agent_); }
  ContainerHost(const ContainerHost&) = delete;
  ContainerHost& operator=(const ContainerHost&) = delete;

  void launch(std::uint32_t count) {
    for (std::uint32_t i = 0; i < count; ++i) {
      const Text name("t" + std::to_string(launched_++));
      const auto task = api::read_task(description_, {.name = name.str()});
      CHECK(task.has_value());
      runs_.push_back(
          {.framework = kFramework,
           .task = make_ref(TaskInfo{.name = name,
                                     .resources = make_ref(*parse_resources("cpus:1;mem:64")),
                                     .payload = Text(task->info)})});
      launcher_.launch(agent_, runs_.back());
    }
    run_until([&] { return counter_.started == launched_; });
  }
  void kill_all() {
    for (; killed_ < launched_; ++killed_) {
      launcher_.kill(agent_, kFramework, Text("t" + std::to_string(killed_)), {});
    }
    run_until([&] { return counter_.ended == launched_; });
  }
  [[nodiscard]] const std::vector<RunTask>& runs() const { return runs_; }
  HostLauncher::RunningContainers describe() {
    std::vector<TaskId> tasks;
    for (const RunTask& run : runs_) tasks.push_back({run.framework, run.task->name});
    std::optional<HostLauncher::RunningContainers> all;
    launcher_.describe(agent_, tasks, [&](auto found) { all = std::move(found); });
    while (!all) reactor_.run_for(milliseconds(1));
    return *std::move(all);
  }
  void rest(Duration span) { reactor_.run_for(span); }

  // The mean memory of the running inits.
  [[nodiscard]] double init_kib() const {
    double pages = 0;
    std::uint32_t count = 0;
    for (std::uint32_t i = killed_; i < launched_; ++i, ++count) {
      const TaskFolder folder(work_, kFramework, Text("t" + std::to_string(i)));
      const auto pid = InitFolder(folder.path()).pid();
      CHECK(pid.has_value());
      double all = 0;
      double resident = 0;
      std::ifstream("/proc/" + std::to_string(*pid) + "/statm") >> all >> resident;
      pages += resident;
    }
    return pages * static_cast<double>(sysconf(_SC_PAGESIZE)) / 1024 / count;
  }

 private:
  static constexpr FrameworkId kFramework{1, 2};

  static std::string init() {
    return (fs::read_symlink("/proc/self/exe").parent_path().parent_path() / "meseta-init")
        .string();
  }
  template <class Done>
  void run_until(Done&& done) {
    while (!done()) {
      CHECK(counter_.ended == killed_ || killed_ == launched_);
      reactor_.run_for(microseconds(100));
    }
  }

  std::string work_;
  std::string description_;
  Reactor reactor_;
  Counter counter_;
  ContainerLauncher launcher_;
  NodeId agent_;
  std::vector<RunTask> runs_;
  std::uint32_t launched_ = 0;
  std::uint32_t killed_ = 0;
};

inline double launch_one(ContainerHost& host) {
  const auto start = std::chrono::steady_clock::now();
  host.launch(1);
  const double took = ms_since(start);
  host.kill_all();
  return took;
}

}  // namespace meseta::bench
