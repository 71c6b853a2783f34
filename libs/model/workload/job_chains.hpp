// JobChains is when the jobs that wait for jobs are submitted. All frameworks of a run share it.
//
//     held --those before it have ended--> released --think, submit--> taken --> ended
//
// 1. A job has ended when none of its tasks will run again, for whatever reason.
// 2. A job waits for its framework's own run of another job, or else for that of the first
//    framework that has it. It does not wait for a job that no framework has.
// 3. No message goes from one framework to another. So when one releases a job of another, the
//    backend must wake that one: see take_unaware().
// 4. Held jobs keep no framework busy, so a job that never runs does not keep the run from ending.
//
// Times count from the start of the run, on the clock of the framework.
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
    std::vector<std::uint32_t> which;  // Indices of jobs, increasing.
  };
  struct Progress {
    std::uint32_t framework = 0;
    std::uint32_t awaited = 0;  // Jobs before it that have not ended.
    std::uint32_t tasks = 0;    // That have not ended.
    std::optional<Duration> submitted = {};
  };

  explicit JobChains(Census& census) : census_(census) {}

  // Adds a trace without a cycle. The jobs must outlive the chains, or belong to `owner`.
  void add(std::span<const TraceJob> jobs, std::span<const Selection> selections,
           std::shared_ptr<const void> owner);

  // Notes what other frameworks have released.
  void look(std::uint32_t framework, Duration now);
  // The frameworks that have got a reason to look since the last call.
  [[nodiscard]] std::vector<std::uint32_t> take_unaware() { return std::exchange(unaware_, {}); }
  [[nodiscard]] std::optional<Duration> next_submit(std::uint32_t framework) const;
  // The job of next_submit(), as its position in `which`.
  [[nodiscard]] std::uint32_t take(std::uint32_t framework);
  [[nodiscard]] Duration submitted(std::uint32_t framework, std::uint32_t position) const;
  void task_ended(std::uint32_t framework, std::uint32_t position, Duration now,
                  std::uint32_t tasks = 1);
  // All its jobs are taken or held.
  [[nodiscard]] bool exhausted(std::uint32_t framework) const;

  // In it, a job that ended early runs only from its submission to its end.
  [[nodiscard]] const JobGraph& graph() const { return graph_; }
  [[nodiscard]] const std::vector<Progress>& progress() const { return progress_; }  // By node.
  [[nodiscard]] Duration last_end() const { return last_end_; }

 private:
  using Timed = std::pair<Duration, std::uint32_t>;  // With a node.
  struct Member {
    std::uint32_t first = 0;  // Its nodes have the numbers from this one on.
    std::priority_queue<Timed, std::vector<Timed>, std::greater<>> released;
    std::vector<std::uint32_t> unseen;  // Released by other frameworks.
  };

  void release(std::uint32_t node, Duration now);
  void release_for_other(std::uint32_t node);

  Census& census_;
  std::vector<std::shared_ptr<const void>> owners_;
  JobGraph graph_;
  std::vector<Progress> progress_;
  std::map<std::uint32_t, Member> members_;  // By framework.
  std::vector<std::uint32_t> unaware_;
  Duration last_end_;
};

}  // namespace meseta
