// Tally: a census that also records how long tasks waited and took to launch, and why they waited.
//
// A task that was withdrawn, lost or still waits at the end of the run counts with its time until
// then. Otherwise a run would look better if it placed fewer tasks.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/int128.hpp"
#include "engine/master/frameworks.hpp"
#include "model/results/quantiles.hpp"
#include "model/results/sample.hpp"
#include "model/results/summary.hpp"
#include "model/workload/census.hpp"
#include "planning/run/goal_parts.hpp"

namespace meseta::planning {

// What the master answers a framework that subscribes again after its removal, and why it removed
// it.
inline constexpr const char* kRefusedLate = master::kFrameworkWasRemoved;
inline constexpr const char* kTimedOut = "it was disconnected for longer than its failover_timeout";

class RunRecorder;
class VictimWatch;

class Tally final : public Census {
 public:
  // Number of waits that are recorded one by one. Of more there is a random sample.
  static constexpr std::size_t kWaitsMax = 200'000;

  explicit Tally(std::uint32_t frameworks)
      : Census(frameworks), times_of_(frameworks), waits_(kWaitsMax) {}

  // At the end of the run: a task still waits, or is launched but not known to be running.
  void still_waiting(std::uint32_t framework, Duration waited) { on_withdraw(framework, waited); }
  void still_starting(std::uint32_t framework, Duration latency) {
    on_never_start(framework, latency);
  }

  // After those: makes one waiting time of all waits of a task that was preempted.
  void join_waits(Time end);

  // Also records the times for parts of the run. `clock`: the time since the start of the run. Both
  // must outlive this.
  void record(GoalParts& parts, std::function<Duration()> clock) {
    parts_ = &parts;
    clock_ = std::move(clock);
  }

  // Also tells the recorder, which must outlive this.
  void tell(RunRecorder& recorder) {
    recorder_ = &recorder;
    follow_tasks();
  }

  // From now on, of the tasks that were placed, the summary lists only those that its JSON shows.
  void list_few_placed_waits() { lists_few_ = true; }

  // Also asks the watch why tasks waited. It must outlive this.
  void consult(const VictimWatch& victims) { victims_ = &victims; }

  // Says why the allocator offers too little for a demand at present. None: it withholds nothing.
  void withhold(std::uint32_t framework, std::uint32_t demand, std::optional<Obstacle> why);

  // Sets counts, latencies and waits. The names in frameworks_detail must be set. `class_names`:
  // the names of the agent classes, by the index that obstacles use.
  void fill(Summary& summary, std::span<const std::string> class_names);

  // The number of agent classes in the waits beyond the first `known`.
  [[nodiscard]] std::size_t other_classes(std::size_t known) const;

 private:
  struct Times {
    Quantiles launch;
    Quantiles waiting;
  };
  struct Group {
    std::uint64_t tasks = 0;
    std::uint64_t unplaced = 0;
    Int128 sum = 0;
    Duration max;
    Text example;
  };

  void on_launch(std::uint32_t framework, Duration waited) override;
  void on_withdraw(std::uint32_t framework, Duration waited) override;
  void on_start(std::uint32_t framework, Duration latency) override;
  void on_never_start(std::uint32_t framework, Duration latency) override;
  void on_wait(const Wait& wait) override;
  void on_wish(std::uint32_t framework, const Text& task, Wish wish) override;
  void on_launches(std::uint32_t framework, Duration waited, std::uint32_t tasks) override;
  void on_starts(std::uint32_t framework, Duration latency, std::uint32_t tasks) override;
  void on_refusal(std::uint32_t framework, const TaskInfo& task, TaskState state) override;
  [[nodiscard]] std::string reason(const Wait& wait) const;
  void fill_waits(Summary& summary, std::span<const std::string> class_names) const;

  GoalParts* parts_ = nullptr;
  RunRecorder* recorder_ = nullptr;
  const VictimWatch* victims_ = nullptr;
  std::function<Duration()> clock_;
  Times times_;
  std::vector<Times> times_of_;
  struct Told {
    Wait wait;
    std::string reason;
  };
  Sample<std::shared_ptr<const Told>> waits_;  // An element is null if no summary will list it.
  bool lists_few_ = false;
  // The waits of placed tasks so far, by Sample::halvings_of_next().
  std::array<std::size_t, 65> placed_waits_{};
  std::map<std::string, Group> groups_;  // By reason.
  std::map<std::pair<std::uint32_t, std::uint32_t>, Obstacle> withheld_;
};

TaskCounts task_counts(const Census::Counts& counts);

// The main reason why a task waited: the obstacle on most agents. `too-large` or `wrong-model` if
// the task can run on no agent at all.
std::string main_reason(const ClassObstacles& obstacles);

}  // namespace meseta::planning
