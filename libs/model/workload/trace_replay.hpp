// TraceReplay is a Load that submits the jobs of a trace at their recorded times. Each task has its
// recorded duration and outcome.
//
// A job can have several tasks, which are submitted together. Tasks that are still waiting at their
// job's deadline are withdrawn. Tasks that are lost before the deadline are submitted again. A task
// is named after its job: `job`, or `job.2` if the job has several tasks, or `job~1` in the task's
// second attempt.
//
// If the replay's JobBook has JobChains, the chains decide when each job is submitted. The job's
// deadline shifts by the same amount as its submission.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/lookup.hpp"
#include "model/traces/trace.hpp"
#include "model/workload/job_book.hpp"
#include "model/workload/load.hpp"

namespace meseta {

class TraceReplay final : public Load {
 public:
  // `which` holds the indices in `jobs` of the jobs to submit, ordered by submission time. `jobs`
  // must outlive the replay, or be kept alive by `owner`.
  TraceReplay(std::span<const TraceJob> jobs, std::vector<std::uint32_t> which,
              std::shared_ptr<const void> owner = nullptr);

  // Treats the listed jobs as not pinned to an agent. Each entry is a pair of job name and agent
  // name. `jobs` must outlive the replay.
  void unpin(const std::set<std::pair<std::string, std::string>>& jobs) { unpinned_ = &jobs; }

  [[nodiscard]] const std::vector<Demand>& demands() const override { return demands_; }
  void begin(Time start) override;
  [[nodiscard]] Time next() const override;
  void advance(Time now, Submissions& to) override;
  void launched(std::uint32_t task) override;
  void ended(std::uint32_t task, TaskState state, Time now, Submissions& to) override;
  void preempted(std::uint32_t task, Time now, Submissions& to) override;
  [[nodiscard]] bool exhausted() const override;
  [[nodiscard]] TaskScript script(std::uint32_t task, std::uint32_t attempt) const override;
  [[nodiscard]] Text name(std::uint32_t task, std::uint32_t attempt) const override;
  [[nodiscard]] std::string_view agent(std::uint32_t task) const override;
  [[nodiscard]] std::optional<Name> parse(const Text& name) const override;

  [[nodiscard]] std::uint32_t tasks_expected() const override;

  // Returns the job with this number. Jobs are numbered in the order in which they are submitted.
  [[nodiscard]] const TraceJob& job(std::uint32_t number) const {
    return jobs_[job_indices_[position_of(number)]];
  }
  [[nodiscard]] std::uint32_t job_of(std::uint32_t task) const { return tasks_[task].job; }
  // Makes the replay record its jobs in `book`. Call this before begin(). The book must outlive the
  // replay.
  void note_jobs_in(JobBook& book) {
    book_ = &book;
    chains_ = book.chains();
  }
  [[nodiscard]] bool chained() const { return chains_ != nullptr; }
  // A function that gives each task its own duration. It receives the job's index in `jobs` and the
  // task's index within the job.
  using Durations = std::function<Duration(std::uint32_t job, std::uint32_t task)>;
  void use_durations(Durations durations) { durations_ = std::move(durations); }
  // Makes each job submit a single task, which has the job's name and stands for all of the job's
  // tasks. Call this before begin().
  void join_tasks() { joined_ = true; }
  [[nodiscard]] std::uint32_t tasks_of(const TraceJob& job) const {
    return joined_ ? 1 : job.tasks;
  }

 private:
  struct Task {
    std::uint32_t job;  // The number of the task's job.
    Text name;          // The name of the task's first attempt.
    bool waits = false;
    std::uint32_t index = 0;  // The task's index within its job.
  };
  struct Deadline {
    Time at;
    std::uint32_t task;

    // The order is reversed, so that the earliest deadline is on top of the max-heap.
    friend bool operator<(const Deadline& a, const Deadline& b) {
      if (a.at != b.at) return a.at > b.at;
      return a.task > b.task;
    }
  };

  [[nodiscard]] std::uint32_t position_of(std::uint32_t number) const {
    return chained() ? positions_[number] : number;
  }
  [[nodiscard]] Time time_of(std::optional<Duration> since_start) const {
    return since_start ? start_ + *since_start : kTimeMax;
  }
  [[nodiscard]] Time deadline_of(std::uint32_t number) const;
  void end_permanently(std::uint32_t task, Time now);
  [[nodiscard]] Time next_submit() const;
  [[nodiscard]] Time next_deadline() const;
  void submit_job(Submissions& to);
  void submit(std::uint32_t task, Submissions& to);
  void drop_done();
  [[nodiscard]] std::optional<std::uint32_t> find(const Text& name) const;

  std::span<const TraceJob> jobs_;
  std::vector<std::uint32_t> job_indices_;
  std::shared_ptr<const void> owner_;
  const std::set<std::pair<std::string, std::string>>* unpinned_ = nullptr;
  std::vector<Demand> demands_;
  // The index in `demands_` of each job's demand, by the job's position in `job_indices_`.
  std::vector<std::uint32_t> demand_of_;
  Time start_;
  Time now_;
  JobBook* book_ = nullptr;
  JobChains* chains_ = nullptr;
  // Each job's position in `job_indices_`, by job number. Used only with JobChains.
  std::vector<std::uint32_t> positions_;
  Durations durations_;
  std::uint32_t submitted_ = 0;  // The number of jobs submitted so far.
  std::vector<Task> tasks_;
  // Maps task names to task numbers. For a job with several tasks, only `job.0` is stored, because
  // the other tasks have the following numbers. This keeps the table small enough for the CPU
  // cache.
  Lookup<Text, std::uint32_t> tasks_by_name_;
  // A heap of task deadlines. The top entry always belongs to a waiting task.
  std::vector<Deadline> deadlines_;
  bool joined_ = false;
  mutable std::uint32_t found_ = 0;  // The task that find() returned most recently.
};

}  // namespace meseta
