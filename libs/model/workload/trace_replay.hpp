// TraceReplay is a load that submits the jobs of a trace at the recorded times. Each task runs as
// long and ends in the same way as recorded.
//
// A job can have several tasks, which are submitted together. Tasks that still wait at the deadline
// of their job are withdrawn. Tasks that are lost before it are submitted again. A task has the
// name of its job: `job`, `job.2` if the job has several tasks, and `job~1` in its second attempt.
//
// If its book follows JobChains, they say when a job is submitted. Its deadline moves with it.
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
  // `which` are indices of `jobs`, ordered by time of submission. The jobs must outlive the replay,
  // or belong to `owner`.
  TraceReplay(std::span<const TraceJob> jobs, std::vector<std::uint32_t> which,
              std::shared_ptr<const void> owner = nullptr);

  // These pairs of a job and its agent count as jobs without one. They must outlive the replay.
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

  // Jobs are numbered in the order of their submission.
  [[nodiscard]] const TraceJob& job(std::uint32_t number) const {
    return jobs_[which_[position_of(number)]];
  }
  [[nodiscard]] std::uint32_t job_of(std::uint32_t task) const { return tasks_[task].job; }
  // Before begin(). The book must outlive the replay.
  void note_jobs_in(JobBook& book) {
    book_ = &book;
    chains_ = book.chains();
  }
  [[nodiscard]] bool chained() const { return chains_ != nullptr; }
  // Gives each task a duration of its own, by the index of its job in `jobs` and its own in the
  // job.
  using Durations = std::function<Duration(std::uint32_t job, std::uint32_t task)>;
  void use_durations(Durations durations) { durations_ = std::move(durations); }
  // Before begin(). From then on each job has one task, with the job's name, that stands for all.
  void join_tasks() { joined_ = true; }
  [[nodiscard]] std::uint32_t tasks_of(const TraceJob& job) const {
    return joined_ ? 1 : job.tasks;
  }

 private:
  struct Task {
    std::uint32_t job;  // Its number.
    Text name;          // Name of its first attempt.
    bool waits = false;
    std::uint32_t index = 0;  // Among the tasks of its job.
  };
  struct Deadline {
    Time at;
    std::uint32_t task;

    // Reversed, so that the earliest deadline is on top of the heap.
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
  void end_for_good(std::uint32_t task, Time now);
  [[nodiscard]] Time next_submit() const;
  [[nodiscard]] Time next_deadline() const;
  void submit_job(Submissions& to);
  void submit(std::uint32_t task, Submissions& to);
  void drop_done();
  [[nodiscard]] std::optional<std::uint32_t> find(const Text& name) const;

  std::span<const TraceJob> jobs_;
  std::vector<std::uint32_t> which_;
  std::shared_ptr<const void> owner_;
  const std::set<std::pair<std::string, std::string>>* unpinned_ = nullptr;
  std::vector<Demand> demands_;
  std::vector<std::uint32_t> demand_of_;  // By position in which_.
  Time start_;
  Time now_;
  JobBook* book_ = nullptr;
  JobChains* chains_ = nullptr;
  std::vector<std::uint32_t> positions_;  // In which_, by number. Only with chains.
  Durations durations_;
  std::uint32_t submitted_ = 0;  // Number of submitted jobs.
  std::vector<Task> tasks_;
  // Of a job with several tasks only `job.0`, which the others follow. That keeps it in the cache.
  Lookup<Text, std::uint32_t> named_;
  std::vector<Deadline> deadlines_;  // A heap. Its top belongs to a waiting task.
  bool joined_ = false;
  mutable std::uint32_t found_ = 0;  // The task that find() has returned last.
};

}  // namespace meseta
