// The agent's process is killed after each step of a launch and of an end. The next process finds
// the task or its exit status, and nothing else is left.
#include "backends/linux/io/os/fault_point.hpp"

#include <gmock/gmock.h>
#include <sys/wait.h>

#include <string_view>
#include <vector>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "bench/private_network.hpp"
#include "tests/backends/linux/container_host.hpp"
#include "tests/backends/linux/container_props.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;
using testing::Not;

IsolationOptions fault_options(const TempFolder& images) {
  return {.images = images.path(), .port_mapping = {.ephemeral_ports = {{1'024, 2'047}}}};
}

// The steps of an agent process for one task.
class OneTask {
 public:
  OneTask(const TempFolder& work, const TempFolder& images,
          const std::string& isolation =
              "filesystem/linux,namespaces/pid,cgroups/mem,cgroups/pids,"
              "network/port_mapping")
      : isolation_(*Isolation::make(isolation, fault_options(images))),
        launcher_(reactor_, MESETA_INIT, minutes(15),
                  *Containerizers::make("mesos", isolation, fault_options(images))),
        work_(work.path()) {
    EXPECT_TRUE(launcher_.add_agent(agent_, work_, {}).has_value());
  }
  ~OneTask() { launcher_.remove_agent(agent_); }
  OneTask(const OneTask&) = delete;
  OneTask& operator=(const OneTask&) = delete;

  void launch(const std::string& command, bool outlives) {
    const auto task = api::read_task(
        R"({"command": {"value": )" + json_quoted(command) + R"(}, "container": {"type": "MESOS",
            "mesos": {"image": {"type": "DOCKER", "docker": {"name": "base"}}}}})",
        {.name = "t"});
    ASSERT_TRUE(task.has_value()) << task.error().message;
    const TaskInfo info{.name = name_,
                        .resources = make_ref(*parse_resources("cpus:0.5;mem:64")),
                        .payload = Text(task->info)};
    launcher_.launch(agent_,
                     {.framework = kFramework, .task = make_ref(info), .checkpoint = outlives});
  }
  void kill(Duration grace) { launcher_.kill(agent_, kFramework, name_, grace); }
  void recover() { launcher_.recover(agent_, kFramework, name_); }
  void reap() { launcher_.reap(agent_, kFramework, name_); }
  [[nodiscard]] int init() const {
    return *InitFolder(TaskFolder(work_, kFramework, name_).path()).pid();
  }

  // Waits until there are `count`, up to a timeout. Returns their number.
  template <EventType T>
  std::size_t await(std::size_t count) {
    for (int i = 0; i < 3'000 && recorder_.all<T>().size() < count; ++i) {
      reactor_.run_for(milliseconds(10));
    }
    return recorder_.all<T>().size();
  }
  // All reported ends.
  std::vector<TaskState> ends(std::size_t count) {
    await<TaskEnded>(count);
    std::vector<TaskState> states;
    for (const contracts::Heard& end : recorder_.all<TaskEnded>()) {
      states.push_back(end.event.as<TaskEnded>().state);
    }
    return states;
  }

  // What is left of tasks except their sandboxes, when no process is removing it any more.
  std::string left() {
    const auto folders = [this] { return TaskFolder::leftovers(work_, true); };
    for (int i = 0; i < 1'000 && !folders().empty(); ++i) reactor_.run_for(milliseconds(10));
    std::string found;
    for (const TaskFolder& folder : folders()) found += folder.path() + "\n";
    for (const auto& entry : std::filesystem::recursive_directory_iterator(work_)) {
      const std::filesystem::path& path = entry.path();
      if (path.parent_path().filename() != "runs" || entry.is_symlink()) continue;
      if (path.extension() == ".root") found += path.string() + "\n";
      const auto plan = isolation_->prepare({.id = path.filename()});
      if (std::filesystem::exists(plan->network.folder)) found += plan->network.folder + "\n";
      for (const ContainerPlan::Cgroup& cgroup : plan->cgroups) {
        if (std::filesystem::exists(cgroup.folder)) found += cgroup.folder + "\n";
      }
    }
    return found;
  }

 private:
  static constexpr FrameworkId kFramework{1, 2};
  const Text name_{"t"};

  Reactor reactor_;
  contracts::Recorder recorder_;
  NodeId agent_ = reactor_.loop().add(recorder_);
  std::shared_ptr<const Isolation> isolation_;
  ContainerLauncher launcher_;
  std::string work_;
};

class FaultPoints : public testing::Test {
 protected:
  void SetUp() override {
    NEEDS_ROOT();
    network_.emplace();
    make_image(images_.path("base"));
  }

  // The agent process would launch, kill and remove the task, but is killed at this point.
  void crash(const TempFolder& work, const char* point, const std::string& command, bool outlives) {
    const pid_t process = fork();
    if (process == 0) live(work, point, command, outlives);
    int status = 0;
    ASSERT_EQ(waitpid(process, &status, 0), process);
    ASSERT_TRUE(WIFSIGNALED(status)) << "it never came there";
    ASSERT_EQ(WTERMSIG(status), SIGKILL);
  }

  [[noreturn]] void live(const TempFolder& work, const char* point, const std::string& command,
                         bool outlives) {
    OneTask agent(work, images_);
    const bool ending = std::string_view(point).starts_with("end");
    if (!ending) arm_fault_point(point);
    agent.launch(command, outlives);
    agent.await<TaskStarted>(1);
    if (ending) arm_fault_point(point);
    agent.kill(milliseconds(500));
    agent.await<TaskEnded>(1);
    work.write("known", "");  // As the engine writes down an end before it reaps.
    if (outlives) agent.reap();
    agent.left();
    sleep(10);  // Another thread may reach the last point just after the folder is gone.
    _exit(0);
  }

  // Tasks without checkpoints end, even if no other agent process is started.
  void await_nobody() const {
    for (int i = 0; i < 10'000 && count_processes(seconds_) > 0; ++i) usleep(1'000);
    EXPECT_EQ(count_processes(seconds_), 0);
  }

  void take_over(const char* point, bool outlives) {
    const TempFolder work;
    crash(work, point, endless_, outlives);
    if (HasFatalFailure()) return;
    if (!outlives) await_nobody();

    OneTask next(work, images_);
    std::vector<TaskState> ends;
    if (outlives && !std::filesystem::exists(work.path("known"))) {
      const bool launching = std::string_view(point).starts_with("launch");
      next.recover();
      next.kill({});
      ends.push_back(launching ? TaskState::Gone : TaskState::Killed);
      EXPECT_EQ(next.ends(1), ends);
      next.reap();
    }
    EXPECT_EQ(next.left(), "");
    await_nobody();
    const std::string name = std::filesystem::path(work.path()).filename();
    EXPECT_THAT(*read_file("/proc/self/mountinfo"), Not(HasSubstr(name)));

    next.launch("true", false);
    ends.push_back(TaskState::Finished);
    EXPECT_EQ(next.ends(ends.size()), ends);
  }

  // It has one block of ports, so a launch shows that the last container has freed it.
  std::optional<bench::PrivateNetwork> network_;
  const TempFolder images_;
  const std::string seconds_ = std::to_string(10'000'000 + getpid());  // Identifies its process.
  const std::string endless_ = "sleep " + seconds_;
};

TEST_F(FaultPoints, AfterEachTheNextAgentTakesOver) {
  for (const char* const point : kFaultPoints) {
    for (const bool outlives : {true, false}) {
      SCOPED_TRACE(std::string(point) + (outlives ? "" : ", and the task ends with its agent"));
      take_over(point, outlives);
    }
  }
}

TEST_F(FaultPoints, AStubbornTaskHasNoMoreThanItsGraceWithoutAnAgent) {
  const TempFolder work;
  crash(work, "end: asked for", "trap '' TERM; while true; do " + endless_ + "; done", true);
  await_nobody();
  OneTask next(work, images_);
  next.recover();
  EXPECT_EQ(next.ends(1), std::vector{TaskState::Killed});
  next.reap();
  EXPECT_EQ(next.left(), "");
}

TEST_F(FaultPoints, ATaskThatWasJustBeingStartedKeepsToItsLimits) {
  const TempFolder work;
  crash(work, "start: init spawned", "tail /dev/zero; " + endless_, true);
  OneTask next(work, images_);
  next.recover();
  EXPECT_EQ(next.ends(1), std::vector{TaskState::Failed});
  next.reap();
  EXPECT_EQ(next.left(), "");
}

TEST_F(FaultPoints, WhoeverLosesItsInitEndsBeforeThatIsTold) {
  const TempFolder work;
  OneTask agent(work, images_, "filesystem/linux,cgroups/pids");
  agent.launch(endless_ + " & " + endless_, true);
  agent.await<TaskStarted>(1);
  kill(agent.init(), SIGKILL);
  EXPECT_EQ(agent.ends(1), std::vector{TaskState::Failed});
  EXPECT_EQ(count_processes(seconds_), 0);
  agent.reap();
  EXPECT_EQ(agent.left(), "");
}

}  // namespace
}  // namespace meseta
