// SimLauncher runs simulated tasks. Each task follows a script, which says how long the task runs
// and whether it finishes, fails or hangs.
//
//     launch   TaskStarted                         TaskEnded
//       |--start--|------------- duration ------------|
//                           kill  Killed
//                            |------|
//
// A kill takes `kill_latency`. If the task hangs or lingers, the whole grace period passes first.
//
// A launch costs one agenda entry and a record of 48 bytes, so that millions of tasks can run. A
// kill cancels the agenda entry. When an agent's computer ends, its tasks end with it, and nothing
// is reported. When only the agent's process ends, its tasks end too, unless they are checkpointed.
// Checkpointed tasks keep running, and are killed if no new agent process starts within
// `recovery_timeout`.
#pragma once

#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/faults/troubles.hpp"
#include "backends/sim/latency.hpp"
#include "backends/sim/launch_watch.hpp"
#include "backends/sim/links.hpp"
#include "backends/sim/sim_clock.hpp"
#include "engine/base/pages.hpp"
#include "engine/base/roster.hpp"
#include "engine/base/slot_index.hpp"
#include "engine/base/slots.hpp"
#include "engine/event/body.hpp"
#include "engine/event/reports.hpp"
#include "engine/loop/loop.hpp"
#include "engine/ports/launcher.hpp"
#include "model/results/usage.hpp"

namespace meseta {

class GuestLauncher;

class SimLauncher final : public Launcher, private Agenda::Doer {
 public:
  struct Options {
    Distribution start = Distribution::uniform(milliseconds(1), milliseconds(5));
    Distribution kill_latency = Distribution::uniform(milliseconds(1), milliseconds(20));
    Duration recovery_timeout = minutes(15);
    // The total resources of the cluster, from which usage percentages are computed.
    Usage::Amounts total{};
  };

  SimLauncher(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
              const Options& options);

  void launch(NodeId agent, const RunTask& run) override;
  // Runs a check of a task. The check passes unless the task's script says that it is unhealthy, or
  // the agent has the fault FailChecks.
  void check(NodeId agent, const RunTask& run, CheckPurpose purpose) override;
  void kill(NodeId agent, FrameworkId framework, const Text& task, Duration grace) override;
  void recover(NodeId agent, FrameworkId framework, const Text& task) override;
  void reap(NodeId agent, FrameworkId framework, const Text& task) override;
  // Does nothing, because only custom executors are resized, and simulated executors have no
  // resource limits.
  void resize(NodeId, FrameworkId, const Text&, const Resources&) override {}

  // join() is called when an agent process starts at a place. The previous process at that place
  // must have ended. leave() is called when only the process ends, and vanish() when its computer
  // ends together with all tasks.
  void join(NodeId agent, Place place);
  void leave(NodeId agent);
  void vanish(NodeId agent);

  void watch(LaunchWatch* watch) { watch_ = watch; }
  void suffer(const Troubles& troubles) { troubles_ = &troubles; }
  // Sets the function that tells whether a task has a container image, which the task's script does
  // not say. The fault FailImages affects only such tasks.
  void set_image_test(std::function<bool(const TaskInfo&)> has_image) {
    has_image_ = std::move(has_image);
  }
  // Sets a predicate that is asked at each launch. The launch fails if the predicate returns true.
  void refuse_if(std::function<bool(NodeId, const TaskInfo&)> refuses) {
    refuses_ = std::move(refuses);
  }
  // Makes each running task of the agent fail with the probability `per_million`. `strike`
  // identifies the random choices of this call.
  void strike(NodeId agent, std::uint32_t per_million, std::uint64_t strike);

  [[nodiscard]] const Usage& usage() const { return usage_; }
  [[nodiscard]] std::size_t tasks(NodeId agent) const;

  // Sets the guest launcher, or removes it if `guest` is null. The accessors below expose the state
  // that a guest shares with this launcher.
  void set_guest(GuestLauncher* guest) { guest_ = guest; }
  [[nodiscard]] Place place_of(NodeId agent) const { return agents_[agent.value].place; }
  [[nodiscard]] const Troubles& troubles() const { return *troubles_; }
  [[nodiscard]] Usage& usage() { return usage_; }
  [[nodiscard]] Agenda& agenda() { return agenda_; }
  [[nodiscard]] Duration recovery_timeout() const { return recovery_timeout_; }

  // launch_at() and kill_at() work like launch() and kill(), for a request that reaches the agent
  // at the time `arrival`. If `grace` is empty, the task's own grace period applies.
  void launch_at(NodeId agent, const RunTask& run, Time arrival);
  void kill_at(NodeId agent, FrameworkId framework, const Text& task, std::optional<Duration> grace,
               Time arrival);

 private:
  struct Task {
    Ref<TaskInfo> info;
    FrameworkId framework;
    NodeId agent;
    Time started;
    // The mark of the task's current agenda entry. It keeps increasing when the slot is reused, so
    // that old entries are ignored.
    std::uint32_t mark = 0;
    // Distinguishes the tasks that use this slot one after another. It changes when the slot is
    // released.
    std::uint32_t generation = 0;
    bool starts_ok = true;
    bool killed = false;
    bool ends_failed = false;
    // True if the task is checkpointed. Such a task stays in checkpointed_ until it is reaped.
    bool checkpointed = false;
    bool agent_alive =
        true;  // True if the agent process that launched or recovered the task is alive.
    // True if the task has ended, and its record is kept only until it is reaped.
    bool ended = false;
  };
  static_assert(sizeof(Task) == 48);
  struct Agent {
    Place place;
    std::uint64_t launches = 0;
    std::uint64_t kills = 0;
    Roster tasks;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void prefetch(std::uint64_t what, int step) const override;
  void prefetch_report(const Task& task, int step) const;
  // The following seven functions apply faults, and are defined in launcher_troubles.cpp.
  [[nodiscard]] bool fails(Place place, std::uint64_t launch, const TaskInfo& task) const;
  [[nodiscard]] Time delayed_start(Place place, Time started) const;
  [[nodiscard]] Time delayed_kill(Place place, Time dead) const;
  [[nodiscard]] Time delayed_report(Place place, Time at) const;
  [[nodiscard]] bool runs(Slot slot, Time now) const;
  void fail_neighbour(Slot killed, Time now);
  void fail(Slot slot, Time now);

  [[nodiscard]] Slot make_slot();
  [[nodiscard]] static TaskEnded end_of(const Task& task);
  void end(Slot slot, Time now);
  void stop(const Task& task, Time now);
  void release(Slot slot);
  void abandon_tasks(NodeId agent, Time now);
  [[nodiscard]] Slot find(const Agent& agent, FrameworkId framework, const Text& name) const;
  [[nodiscard]] Slot find_checkpointed(Place place, FrameworkId framework, const Text& name) const;
  [[nodiscard]] auto is_live() const {
    return
        [this](Roster::Entry entry) { return tasks_[entry.slot].generation == entry.generation; };
  }
  [[nodiscard]] LaunchWatch::Run run_of(const Task& task) const {
    return {agents_[task.agent.value].place,
            task.agent,
            task.framework,
            *task.info,
            task.starts_ok,
            task.started};
  }

  Loop& loop_;
  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  Latency start_;
  Latency kill_latency_;
  Duration recovery_timeout_;
  Usage usage_;
  LaunchWatch* watch_ = nullptr;
  const Troubles* troubles_ = &Troubles::none();
  Pages<Task> tasks_;
  std::vector<Slot> free_;
  std::vector<Agent> agents_;   // Indexed by node id.
  std::vector<NodeId> newest_;  // The most recent agent process at each place.
  SlotIndex
      checkpointed_;  // The slots of the checkpointed tasks, by place, framework and task name.
  mutable BodyNode<TaskEnded> prefetch_body_{
      // A reusable event body that stands in for the upcoming TaskEnded event during prefetching.
      TaskEnded{}};
  GuestLauncher* guest_ = nullptr;
  std::function<bool(const TaskInfo&)> has_image_;
  std::function<bool(NodeId, const TaskInfo&)> refuses_;
};

}  // namespace meseta
