// PlayedLauncher is the launcher of the processes that external frameworks would run: commands,
// custom executors, and the tasks of these. It follows the rules of engine/ports/launcher.hpp.
//
//     launch --> Waiting --its turn in its group--> Starting --> Running --> Ended --> released
//
// 1. For each task the FrameworkObserver is told Staging, Running if it starts, and exactly one
//    end. It is told when they happen, even if the agent learns of them later or never.
// 2. What a fault holds back goes on within kRetry of its healing, whenever that is.
// 3. No process runs on for long that the agent of its machine does not know.
//
//     played_launcher.cpp   requests of agents and executors
//     played_course.cpp     what a process does in the course of time
//     played_machines.cpp   ends and restarts of agents, and faults that kill tasks
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "backends/linux/containers/launcher/task_order.hpp"
#include "backends/sim/guest_launcher.hpp"
#include "backends/sim/world.hpp"
#include "harness/observer/framework_observer.hpp"
#include "harness/tasks/played_containers.hpp"
#include "harness/tasks/played_executor.hpp"
#include "harness/tasks/played_tasks.hpp"
#include "harness/tasks/task_rules.hpp"

namespace meseta {
struct ContainerEnd;
}

namespace meseta::harness {

class PlayedLauncher final : public GuestLauncher,
                             private Agenda::Doer,
                             private Executors::Machines {
 public:
  static constexpr Duration kRetry = milliseconds(500);

  PlayedLauncher(const PlayedTasks::Ground& ground, TaskRules rules, const Choices& choices,
                 FrameworkObserver* framework_observer);
  ~PlayedLauncher() override;

  bool launch(NodeId from, const RunTask& run) override;
  bool check(NodeId from, const RunTask& run, CheckPurpose purpose) override;
  bool kill(NodeId from, FrameworkId framework, const Text& task) override;
  bool recover(NodeId from, FrameworkId framework, const Text& task) override;
  bool reap(NodeId from, FrameworkId framework, const Text& task) override;

  void join(Place place) override;
  void leave(Place place) override;
  void vanish(Place place) override;
  void strike(Place place, std::uint32_t per_million, std::uint64_t strike) override;

  [[nodiscard]] PlayedContainers& containers() { return containers_; }
  [[nodiscard]] const Executors& executors() const { return executors_; }

 private:
  // An agenda entry about a machine, not a process, names its place beside this bit.
  static constexpr std::uint64_t kMachineBit = std::uint64_t{1} << 32U;

  enum class Phase : std::uint8_t { Waiting, Starting, Running, Ended };
  struct Process {
    PlacedTask key;
    Ref<TaskInfo> info;  // Null in a free slot.
    TaskPlay play;
    NodeId owner;     // The agent or executor that gets its reports. Invalid until it is recovered.
    NodeId executor;  // The component that it is. Invalid for a task.
    Time launched;
    Time starts = kTimeMax;
    Time dies = kTimeMax;  // Of a kill.
    Text refusal;          // Why it cannot start. Empty: it can.
    TaskEnded end;
    std::uint32_t generation = 0;
    std::uint32_t mark = 0;  // Of the valid agenda entry.
    Phase phase = Phase::Waiting;
    bool outlives = false;  // It is checkpointed, and stays until it is reaped.
    bool start_untold = false;
    bool end_untold = false;
    bool unhealthy = false;  // Its latest health check has failed.
    bool is_real = false;    // A real executor runs this task, and says what becomes of it.

    // When it ends by itself. It must have started.
    [[nodiscard]] Time exits() const { return play.runs ? starts + *play.runs : kTimeMax; }
  };
  struct Machine {
    Ref<AgentInfo> info;
    Roster processes;
    TaskOrder order;
    std::uint32_t mark = 0;  // Of the valid agenda entry.
    bool has_agent = true;
  };

  // played_launcher.cpp
  [[nodiscard]] std::optional<Place> place_of(NodeId from) const;
  [[nodiscard]] Slot find(const PlacedTask& key) const;
  [[nodiscard]] Slot find(NodeId from, FrameworkId framework, const Text& task) const;
  [[nodiscard]] Slot admit(NodeId from, Place place, const RunTask& run, const TaskPlay& play);
  [[nodiscard]] Result<void> prepare(const Process& process, const RunTask& run,
                                     api::TaskWords words);
  void end_steps(const Process& member);

  // played_course.cpp
  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void let_start(Slot slot);
  void advance(Slot slot);
  void schedule(Slot slot);
  void start(Process& process);
  void connect(const Process& executor);
  void reach(const Process& process, TaskOrder::Stage stage);
  void finish(Process& process, const ContainerEnd& end);
  void end_tasks(const Process& executor, TaskState truth);
  void stop(Process& process, TaskState truth);
  void tell(Process& process);
  void release(Slot slot);
  void forget(Slot slot);
  void executor_has_ended(NodeId executor, const TaskId& process, const ContainerEnd& end) override;
  void task_has_reached(NodeId executor, const TaskId& task, TaskState state) override;
  void testify(const Process& process, TaskState truth);

  // played_machines.cpp
  void end_orphans(Place place);
  void crash(Slot slot);
  void crash_neighbour(Slot killed);

  [[nodiscard]] const Troubles& troubles() const { return host_.troubles(); }
  [[nodiscard]] bool befalls(Place place, Trouble kind, Site site, std::uint64_t ordinal) const {
    const auto odds = static_cast<std::uint32_t>(troubles().size(place, kind));
    return odds > 0 && choices_.happens(odds, site, 0, ordinal);
  }
  [[nodiscard]] Machine& machine(Place place) { return machines_[place.value - first_agent_]; }
  [[nodiscard]] auto lives() const {
    return [this](Roster::Entry entry) {
      const Process& process = processes_[entry.slot];
      return process.info && process.generation == entry.generation;
    };
  }

  const World& world_;
  Loop& loop_;
  SimLauncher& host_;
  Agenda::DoerId doer_;
  TaskRules rules_;
  Choices choices_;
  FrameworkObserver* framework_observer_;
  PlayedContainers containers_;
  PlayedExecutors played_executors_;
  Executors& executors_;
  std::uint32_t first_agent_;  // The masters have the places before.
  std::vector<Machine> machines_;
  Slots<Process> processes_;
  Lookup<PlacedTask, Slot, PlacedTask::Hash> slots_;
  Lookup<NodeId, Place> executor_places_;  // Of those that have not ended.
  std::uint32_t launches_ = 0;
  std::uint32_t kills_ = 0;
  std::uint32_t marks_ = 0;
};

}  // namespace meseta::harness
