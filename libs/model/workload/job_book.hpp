// JobBook records how long each job of a trace has waited. A job counts as waiting while any of its
// tasks waits.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

class JobChains;
struct TraceJob;

class JobBook {
 public:
  struct Job {
    std::optional<Duration> runs;  // The job's run time. If unset, the job never ends.
    Duration waited;               // The total length of the job's completed waits.
    Time since;                    // The time at which the job's most recent wait began.
    // The time of the first task launch after `since`, or kTimeMax if there was none.
    Time launched = kTimeMax;
    std::uint32_t waiting = 0;  // The number of the job's tasks that are waiting.
    bool withdrawn = false;
    bool split = false;  // True if some of the job's tasks were launched while others kept waiting.
    bool requeued = false;  // True if the job had to wait again after one of its tasks was lost.
    // True if the job does not fit even into the empty cluster. It is set only at the end of a run.
    bool too_large = false;
    // The job in the trace. The pointer is valid as long as the framework's policy exists.
    const TraceJob* recorded = nullptr;
  };

  // Records that a Slurm limit has kept a job from starting.
  struct Limited {
    // The limit that most recently blocked the job, such as `cpus of account physics`.
    std::string limit;
    // The time for which limits blocked the job, excluding the current period that began at
    // `since`.
    Duration waited;
    Time since = kTimeMax;
  };

  // Adds a job. Jobs are numbered from 0 in the order of the calls.
  void add(std::optional<Duration> runs, const TraceJob* recorded = nullptr) {
    jobs_.push_back({.runs = runs, .recorded = recorded});
  }
  void set_too_large(std::uint32_t job) { jobs_[job].too_large = true; }

  // The next three functions record that one task of the job starts to wait, is launched, or is
  // withdrawn.
  void task_waits(std::uint32_t job, Time now);
  void task_launched(std::uint32_t job, Time now);
  void task_withdrawn(std::uint32_t job, Time now);

  [[nodiscard]] const std::vector<Job>& jobs() const { return jobs_; }

  // Returns the jobs that a limit has blocked, by job number.
  [[nodiscard]] std::map<std::uint32_t, Limited>& limited() { return limited_; }
  [[nodiscard]] const std::map<std::uint32_t, Limited>& limited() const { return limited_; }

  // Lets `chains` decide when this framework's jobs are submitted. `framework` is the framework's
  // index.
  void set_chains(std::shared_ptr<JobChains> chains, std::uint32_t framework) {
    chains_ = std::move(chains);
    framework_ = framework;
  }
  // Returns the object given to set_chains(), or null if set_chains() was not called.
  [[nodiscard]] JobChains* chains() const { return chains_.get(); }
  [[nodiscard]] std::uint32_t framework() const { return framework_; }

 private:
  std::vector<Job> jobs_;
  std::shared_ptr<JobChains> chains_;
  std::uint32_t framework_ = 0;
  std::map<std::uint32_t, Limited> limited_;
};

}  // namespace meseta
