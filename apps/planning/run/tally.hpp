// Tally is a Census (a counter of tasks) that also records how long tasks waited, why they waited,
// and how long they took to launch.
//
// A task that is withdrawn, is lost, or is still waiting at the end of the run counts with its wait
// up to that moment. Otherwise a run would look better if it placed fewer tasks.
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

// kRefusedLate is the master's error for a framework that subscribes again after it was removed.
// kTimedOut is the reason for that removal, which the summary shows instead.
inline constexpr const char* kRefusedLate = master::kFrameworkWasRemoved;
inline constexpr const char* kTimedOut = "it was disconnected for longer than its failover_timeout";

class RunRecorder;
class VictimWatch;

class Tally final : public Census {
 public:
  // The maximum number of waits that are stored individually. If there are more waits, a random
  // sample is stored.
  static constexpr std::size_t kWaitsMax = 200'000;

  explicit Tally(std::uint32_t frameworks)
      : Census(frameworks), times_of_(frameworks), waits_(kWaitsMax) {}

  // Call these two functions at the end of the run. still_waiting() reports a task that is still
  // waiting, and still_starting() a task that was launched but is not known to be running.
  void still_waiting(std::uint32_t framework, Duration waited) { on_withdraw(framework, waited); }
  void still_starting(std::uint32_t framework, Duration latency) {
    on_never_start(framework, latency);
  }

  // Merges all waits of each preempted task into a single waiting time. Call this after
  // still_waiting() and still_starting().
  void merge_waits(Time end);

  // From now on, also reports waits and launch latencies to `parts`. `clock` returns the time since
  // the start of the run. Both must stay valid as long as this object is used.
  void record(GoalParts& parts, std::function<Duration()> clock) {
    parts_ = &parts;
    clock_ = std::move(clock);
  }

  // From now on, also reports each task to `recorder`, which must outlive this object.
  void tell(RunRecorder& recorder) {
    recorder_ = &recorder;
    follow_tasks();
  }

  // From now on, stores the individual wait of a task that was placed only if the summary's JSON
  // might list it.
  void list_few_placed_waits() { lists_few_ = true; }

  // From now on, also asks `victims` whether a task waited for preempted tasks to end. `victims`
  // must outlive this object.
  void set_victim_watch(const VictimWatch& victims) { victims_ = &victims; }

  // Records why the allocator currently withholds free resources from one demand of a framework.
  // Pass nullopt if it withholds nothing.
  void withhold(std::uint32_t framework, std::uint32_t demand, std::optional<Obstacle> why);

  // Fills the task counts, launch latencies and waits of `summary`. The framework names in
  // `summary.frameworks_detail` must already be set. `class_names` holds the names of the agent
  // classes, indexed by ClassObstacle::agent_class.
  void fill(Summary& summary, std::span<const std::string> class_names);

  // Returns how many agent classes the stored waits refer to in addition to the first `known`
  // classes.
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
  struct ReportedWait {
    Wait wait;
    std::string reason;
  };
  // A sample of the individual waits. An element is null if the summary will never list that wait.
  Sample<std::shared_ptr<const ReportedWait>> waits_;
  bool lists_few_ = false;
  // The number of waits of placed tasks so far, indexed by how many halvings of the sample each
  // wait survives. See Sample::halvings_of_next().
  std::array<std::size_t, 65> placed_waits_{};
  // The statistics of the waits, keyed by the reason for waiting.
  std::map<std::string, Group> groups_;
  std::map<std::pair<std::uint32_t, std::uint32_t>, Obstacle> withheld_;
};

TaskCounts task_counts(const Census::Counts& counts);

// Returns the main reason why a task waited, which is the obstacle that applied to the most agents.
// Returns `too-large`, `wrong-model` or `ruled-out` if no agent can ever run the task.
std::string main_reason(const ClassObstacles& reasons);

}  // namespace meseta::planning
