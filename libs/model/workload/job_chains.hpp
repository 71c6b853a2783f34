// JobChains decides when jobs that depend on other jobs are submitted. All frameworks of a run
// share one JobChains. A job goes through these states:
//
//     held --its dependencies end--> released --think time, submit time--> taken --> ended
//
// 1. A job has ended when none of its tasks will run again, for whatever reason.
// 2. Several frameworks can run the same job of a trace. A dependent job waits for the copy in its
//    own framework, or else for the copy in the first framework that runs the job. A dependency on
//    a job that no framework runs is ignored.
// 3. Frameworks send no messages to each other. When one framework releases a job of another, the
//    backend must wake the other framework. See take_frameworks_to_wake().
// 4. Held jobs do not make a framework busy, so a job that never runs does not prolong the run.
//
// All times are measured from the start of the run, on the framework's clock.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <queue>
#include <span>
#include <utility>
#include <vector>

#include "model/workload/job_graph.hpp"

namespace meseta {

class Census;

class JobChains {
 public:
  struct Selection {
    std::uint32_t framework = 0;
    // The indices of the trace's jobs that the framework runs, in increasing order.
    std::vector<std::uint32_t> which;
  };
  struct Progress {
    std::uint32_t framework = 0;
    std::uint32_t awaited = 0;  // The number of this job's dependencies that have not ended.
    std::uint32_t tasks = 0;    // The number of this job's tasks that have not ended.
    std::optional<Duration> submitted = {};
  };

  explicit JobChains(Census& census) : census_(census) {}

  // Adds the jobs of one trace, whose dependencies must not form a cycle. `jobs` must outlive this
  // object, or be kept alive by `owner`.
  void add(std::span<const TraceJob> jobs, std::span<const Selection> selections,
           std::shared_ptr<const void> owner);

  // Makes the framework's jobs that other frameworks have released since the last call available
  // for submission.
  void poll(std::uint32_t framework, Duration now);
  // Returns the frameworks that must be woken to call poll(), because another framework has
  // released one of their jobs. The call clears the list.
  [[nodiscard]] std::vector<std::uint32_t> take_frameworks_to_wake() {
    return std::exchange(frameworks_to_wake_, {});
  }
  [[nodiscard]] std::optional<Duration> next_submit(std::uint32_t framework) const;
  // Takes the job that next_submit() refers to, and returns its position in the framework's
  // Selection::which.
  [[nodiscard]] std::uint32_t take(std::uint32_t framework);
  [[nodiscard]] Duration submitted(std::uint32_t framework, std::uint32_t position) const;
  void task_ended(std::uint32_t framework, std::uint32_t position, Duration now,
                  std::uint32_t tasks = 1);
  // Returns true if the framework has no released job left: each of its jobs was already taken or
  // still waits for a dependency.
  [[nodiscard]] bool exhausted(std::uint32_t framework) const;

  // Returns the dependency graph. For a job that ended early, the run time in the graph is
  // shortened to the time from its submission to its end.
  [[nodiscard]] const JobGraph& graph() const { return graph_; }
  // Returns the progress of each job, indexed by its node in graph().
  [[nodiscard]] const std::vector<Progress>& progress() const { return progress_; }
  [[nodiscard]] Duration last_end() const { return last_end_; }

 private:
  using Timed = std::pair<Duration, std::uint32_t>;  // A submission time and a graph node.
  struct Member {
    // The first of the framework's graph nodes, which are numbered consecutively.
    std::uint32_t first = 0;
    std::priority_queue<Timed, std::vector<Timed>, std::greater<>> released;
    // The nodes that other frameworks have released, and that poll() has not handled yet.
    std::vector<std::uint32_t> unseen;
  };

  void release(std::uint32_t node, Duration now);
  void release_for_other(std::uint32_t node);

  Census& census_;
  std::vector<std::shared_ptr<const void>> owners_;
  JobGraph graph_;
  std::vector<Progress> progress_;
  std::map<std::uint32_t, Member> members_;  // The state of each framework, by framework index.
  std::vector<std::uint32_t> frameworks_to_wake_;
  Duration last_end_;
};

}  // namespace meseta
