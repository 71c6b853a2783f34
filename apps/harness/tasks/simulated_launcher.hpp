// SimulatedLauncher simulates the processes that external frameworks launch: commands, custom
// executors, and the tasks of those executors. It follows the rules of engine/ports/launcher.hpp.
//
//     launch --> Waiting --its turn in its group--> Starting --> Running --> Ended --> released
//
// 1. For each task, the FrameworkObserver gets Staging, then Running if the task starts, and
//    exactly one terminal state. It gets them at once, even if the agent learns of them later or
//    never.
// 2. A step that a fault has blocked continues at most kRetry after the fault has healed.
// 3. A process that is unknown to the agent on its machine does not keep running for long.
//
//     simulated_launcher.cpp   handles the requests of agents and executors
//     simulated_course.cpp     moves each process through its phases
//     simulated_machines.cpp   handles exits and restarts of agents, and faults that kill tasks
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "backends/linux/containers/launcher/task_order.hpp"
#include "backends/sim/guest_launcher.hpp"
#include "backends/sim/world.hpp"
#include "harness/observer/framework_observer.hpp"
#include "harness/tasks/simulated_containers.hpp"
#include "harness/tasks/simulated_executor.hpp"
#include "harness/tasks/simulated_tasks.hpp"
#include "harness/tasks/task_rules.hpp"

namespace meseta {
struct ContainerEnd;
}

namespace meseta::harness {

class SimulatedLauncher final : public GuestLauncher,
                                private Agenda::Doer,
                                private Executors::Machines {
 public:
  static constexpr Duration kRetry = milliseconds(500);

  SimulatedLauncher(const SimulatedTasks::Context& ground, TaskRules rules, const Choices& choices,
                    FrameworkObserver* framework_observer);
  ~SimulatedLauncher() override;

  bool launch(NodeId from, const RunTask& run) override;
  bool check(NodeId from, const RunTask& run, CheckPurpose purpose) override;
  bool kill(NodeId from, FrameworkId framework, const Text& task) override;
  bool recover(NodeId from, FrameworkId framework, const Text& task) override;
  bool reap(NodeId from, FrameworkId framework, const Text& task) override;

  void join(Place place) override;
  void leave(Place place) override;
  void vanish(Place place) override;
  void crash_tasks(Place place, std::uint32_t per_million, std::uint64_t strike) override;

  [[nodiscard]] SimulatedContainers& containers() { return containers_; }
  [[nodiscard]] const Executors& executors() const { return executors_; }

 private:
  // This bit marks an agenda entry that is about a machine rather than a process. The lower 32 bits
  // then hold the machine's Place.
  static constexpr std::uint64_t kMachineBit = std::uint64_t{1} << 32U;

  enum class Phase : std::uint8_t { Waiting, Starting, Running, Ended };
  struct Process {
    PlacedTask key;
    Ref<TaskInfo> info;  // The task's description, or null if this slot is free.
    TaskBehavior behavior;
    // The agent or executor that receives the reports about this process. After the agent exits, it
    // is invalid until a new agent recovers the process.
    NodeId owner;
    // If the process is a custom executor, the node of its component. Invalid for a task.
    NodeId executor;
    Time launched;
    Time starts_at = kTimeMax;
    // The time at which a kill takes effect, or kTimeMax if the process was not killed.
    Time dies_at = kTimeMax;
    Text refusal;  // The reason why the process cannot start, or empty if it can.
    TaskEnded end;
    std::uint32_t generation = 0;
    // Identifies the process's current agenda entry. Entries with another mark are stale.
    std::uint32_t mark = 0;
    Phase phase = Phase::Waiting;
    // True if the process is checkpointed, so it survives its agent and is kept until it is reaped.
    bool outlives_agent = false;
    bool start_unreported = false;
    bool end_unreported = false;
    bool unhealthy = false;  // True if the latest health check of the process failed.
    bool is_real = false;    // True if a real executor runs this task and reports its state.

    // Returns the time at which the process exits by itself, or kTimeMax if it never does. The
    // process must have started.
    [[nodiscard]] Time exits_at() const {
      return behavior.run_time ? starts_at + *behavior.run_time : kTimeMax;
    }
  };
  struct Machine {
    Ref<AgentInfo> info;
    Roster processes;
    TaskOrder order;
    // Identifies the machine's current agenda entry. Entries with another mark are stale.
    std::uint32_t mark = 0;
    bool has_agent = true;
  };

  // These functions are defined in simulated_launcher.cpp.
  [[nodiscard]] std::optional<Place> place_of(NodeId from) const;
  [[nodiscard]] Slot find(const PlacedTask& key) const;
  [[nodiscard]] Slot find(NodeId from, FrameworkId framework, const Text& task) const;
  [[nodiscard]] Slot admit(NodeId from, Place place, const RunTask& run, const TaskBehavior& play);
  [[nodiscard]] Result<void> prepare(const Process& process, const RunTask& run,
                                     api::TaskWords words);
  void end_steps(const Process& member);

  // These functions are defined in simulated_course.cpp.
  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void schedule_start(Slot slot);
  void advance(Slot slot);
  void schedule(Slot slot);
  void start(Process& process);
  void connect(const Process& executor);
  void reach(const Process& process, TaskOrder::Stage stage);
  void finish(Process& process, const ContainerEnd& end);
  void end_tasks(const Process& executor, TaskState truth);
  void stop(Process& process, TaskState truth);
  void notify_owner(Process& process);
  void release(Slot slot);
  void forget(Slot slot);
  void executor_has_ended(NodeId executor, const TaskId& process, const ContainerEnd& end) override;
  void task_has_reached(NodeId executor, const TaskId& task, TaskState state) override;
  void notify_observer(const Process& process, TaskState truth);

  // These functions are defined in simulated_machines.cpp.
  void end_orphans(Place place);
  void crash(Slot slot);
  void crash_neighbour(Slot killed);

  [[nodiscard]] const Troubles& troubles() const { return host_.troubles(); }
  [[nodiscard]] bool fault_occurs(Place place, Trouble kind, Site site,
                                  std::uint64_t ordinal) const {
    const auto odds = static_cast<std::uint32_t>(troubles().size(place, kind));
    return odds > 0 && choices_.happens(odds, site, 0, ordinal);
  }
  [[nodiscard]] Machine& machine(Place place) { return machines_[place.value - first_agent_]; }
  [[nodiscard]] auto live_filter() const {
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
  SimulatedContainers containers_;
  SimulatedExecutors simulated_executors_;
  Executors& executors_;
  // The Place number of the first agent. The masters have the lower numbers.
  std::uint32_t first_agent_;
  std::vector<Machine> machines_;
  Slots<Process> processes_;
  Lookup<PlacedTask, Slot, PlacedTask::Hash> slots_;
  Lookup<NodeId, Place> executor_places_;  // The machine of each executor that has not ended.
  std::uint32_t launches_ = 0;
  std::uint32_t kills_ = 0;
  std::uint32_t marks_ = 0;
};

}  // namespace meseta::harness
