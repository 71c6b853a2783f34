// SimLauncher is a launcher of simulated tasks, which run as long as their script says, fail, or
// hang.
//
//     launch   TaskStarted                         TaskEnded
//       |--start--|------------- duration ------------|
//                           kill  Killed
//                            |------|     kill_latency, after the whole grace if it hangs or
//                            lingers
//
// A launch costs one agenda entry and a record of 48 bytes, so that millions can run. A kill
// cancels the entry. When an agent's computer ends, its tasks end with it, and nothing is reported.
// When only the agent's process ends, its tasks end too, except checkpointed ones. These run on,
// and are killed if no process recovers them within `recovery_timeout`.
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
    Usage::Amounts total{};  // The cluster's total, for percentages.
  };

  SimLauncher(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
              const Options& options);

  void launch(NodeId agent, const RunTask& run) override;
  // A running task passes its checks, unless its script says that it is unhealthy.
  void check(NodeId agent, const RunTask& run, CheckPurpose purpose) override;
  void kill(NodeId agent, FrameworkId framework, const Text& task, Duration grace) override;
  void recover(NodeId agent, FrameworkId framework, const Text& task) override;
  void reap(NodeId agent, FrameworkId framework, const Text& task) override;
  // Only custom executors are resized, and simulated ones have no limits.
  void resize(NodeId, FrameworkId, const Text&, const Resources&) override {}

  // An agent's process starts at a place, after the one before has left; its process ends; or its
  // computer ends with all tasks.
  void join(NodeId agent, Place place);
  void leave(NodeId agent);
  void vanish(NodeId agent);

  void watch(LaunchWatch* watch) { watch_ = watch; }
  void suffer(const Troubles& troubles) { troubles_ = &troubles; }
  // The script of a task does not say whether it has an image.
  void find_images_with(std::function<bool(const TaskInfo&)> has_image) {
    has_image_ = std::move(has_image);
  }
  // The launch of a task fails if this is true of it.
  void refuse_if(std::function<bool(NodeId, const TaskInfo&)> refuses) {
    refuses_ = std::move(refuses);
  }
  // Each task of the agent fails with this probability. `strike` names the choices.
  void strike(NodeId agent, std::uint32_t per_million, std::uint64_t strike);

  [[nodiscard]] const Usage& usage() const { return usage_; }
  [[nodiscard]] std::size_t tasks(NodeId agent) const;

  // Null: there is no guest any more. The functions below are what a guest shares with this.
  void host(GuestLauncher* guest) { guest_ = guest; }
  [[nodiscard]] Place place_of(NodeId agent) const { return agents_[agent.value].place; }
  [[nodiscard]] const Troubles& troubles() const { return *troubles_; }
  [[nodiscard]] Usage& usage() { return usage_; }
  [[nodiscard]] Agenda& agenda() { return agenda_; }
  [[nodiscard]] Duration recovery_timeout() const { return recovery_timeout_; }

  // As launch() and kill(), for a message that arrives at `arrival`. Without `grace` a task has its
  // own.
  void launch_at(NodeId agent, const RunTask& run, Time arrival);
  void kill_at(NodeId agent, FrameworkId framework, const Text& task, std::optional<Duration> grace,
               Time arrival);

 private:
  struct Task {
    Ref<TaskInfo> info;
    FrameworkId framework;
    NodeId agent;
    Time started;
    std::uint32_t mark = 0;        // Of the valid agenda entry. Grows over all uses of the slot.
    std::uint32_t generation = 0;  // Of this use of the slot. Changes when the task ends.
    bool launches = true;
    bool killed = false;
    bool ends_failed = false;
    bool outlives = false;  // It is checkpointed, and in outliving_ until it is reaped.
    bool awaited = true;    // A live process has launched or recovered it.
    bool over = false;      // It has ended, and its end is kept until it is reaped.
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
  // launcher_troubles.cpp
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
  void give_up(NodeId agent, Time now);
  [[nodiscard]] Slot find(const Agent& agent, FrameworkId framework, const Text& name) const;
  [[nodiscard]] Slot find_outliving(Place place, FrameworkId framework, const Text& name) const;
  [[nodiscard]] auto lives() const {
    return
        [this](Roster::Entry entry) { return tasks_[entry.slot].generation == entry.generation; };
  }
  [[nodiscard]] LaunchWatch::Run run_of(const Task& task) const {
    return {agents_[task.agent.value].place,
            task.agent,
            task.framework,
            *task.info,
            task.launches,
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
  std::vector<Agent> agents_;   // By node.
  std::vector<NodeId> newest_;  // The latest agent of each place.
  SlotIndex outliving_;         // By place, framework and name.
  mutable BodyNode<TaskEnded> scout_{
      TaskEnded{}};  // For prefetches, in place of the event to come.
  GuestLauncher* guest_ = nullptr;
  std::function<bool(const TaskInfo&)> has_image_;
  std::function<bool(NodeId, const TaskInfo&)> refuses_;
};

}  // namespace meseta
