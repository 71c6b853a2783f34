// LauncherFixture is the base of the test suites for launchers: one agent with a Recorder.
//
// A Bench has:
//   NodeId join();                    an agent's process with a Recorder
//   NodeId restart(NodeId);           ends it and starts the next one on the same machine
//   Recorder& recorder(NodeId);
//   Clock& clock();
//   Launcher& launcher();
//   void run_for(Duration);
//   Text lasting(Duration);           payload of a task that runs for this time and can be killed
//   Text failing(Duration);           of a task that fails after this time
//   Text endless();                   of a task that runs until it is killed
//   Text stubborn();                  of an endless task that ignores SIGTERM
//   Text unlaunchable();              of a task that cannot be started
//   Text healthy();                   of an endless task with a health check that succeeds
//   Duration launch_bound();          the longest time until a launch or an end is reported
#pragma once

#include <gtest/gtest.h>

#include <string>

#include "engine/ports/launcher.hpp"
#include "engine/resources/resources.hpp"
#include "tests/contracts/patience.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta::contracts {

template <class Bench>
class LauncherFixture : public testing::Test {
 protected:
  static constexpr FrameworkId kFramework{1, 7};

  Text launch(const std::string& name, Text payload, bool outlives = false) {
    TaskInfo task;
    task.name = Text(name);
    task.agent = {1, 1};
    task.resources = make_ref(Resources());
    task.payload = std::move(payload);
    bench_.launcher().launch(
        agent_,
        {.framework = kFramework, .task = make_ref(std::move(task)), .checkpoint = outlives});
    return Text(name);
  }
  // `payload` is the same as in the launch.
  void check(const Text& name, Text payload) {
    TaskInfo task{.name = name, .payload = std::move(payload)};
    task.supervision = make_ref(Supervision{.health = {.kind = CheckKind::Command}});
    bench_.launcher().check(agent_, {.framework = kFramework, .task = make_ref(std::move(task))},
                            CheckPurpose::Health);
  }
  void kill(const Text& name, Duration grace) {
    bench_.launcher().kill(agent_, kFramework, name, grace);
  }
  void recover(const Text& name) { bench_.launcher().recover(agent_, kFramework, name); }
  void reap(const Text& name) { bench_.launcher().reap(agent_, kFramework, name); }
  void resize(const Text& name) { bench_.launcher().resize(agent_, kFramework, name, Resources()); }
  void restart() { agent_ = bench_.restart(agent_); }
  std::vector<TaskEnded> ends() {
    std::vector<TaskEnded> found;
    for (const Heard& h : bench_.recorder(agent_).template all<TaskEnded>()) {
      found.push_back(h.event.template as<TaskEnded>());
    }
    return found;
  }
  std::vector<Heard> checked() { return bench_.recorder(agent_).template all<TaskChecked>(); }
  std::size_t starts() { return bench_.recorder(agent_).template all<TaskStarted>().size(); }

  // Each runs for launch_bound(), by when the event is reported; `span` is the time before that.
  void run_past_start() {
    run_past(bench_, bench_.launch_bound(), [this] { return starts() > 0; });
  }
  void run_past_check() {
    run_past(bench_, bench_.launch_bound(), [this] { return !checked().empty(); });
  }
  void run_past_end(Duration span = {}) {
    run_past(bench_, span + bench_.launch_bound(), [this] { return !ends().empty(); });
  }

  Bench bench_;
  NodeId agent_ = bench_.join();
};

}  // namespace meseta::contracts
