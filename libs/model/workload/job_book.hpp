// JobBook is how long each job of a trace has waited. A job waits while any of its tasks does.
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
    std::optional<Duration> runs;  // Without: it never ends.
    Duration waited;               // Before `since`.
    Time since;                    // When its latest wait began.
    Time launched = kTimeMax;      // The first launch since then.
    std::uint32_t waiting = 0;     // Number of tasks.
    bool withdrawn = false;
    bool split = false;      // Some of its tasks were launched while others went on waiting.
    bool requeued = false;   // It had to wait again, after a task was lost.
    bool too_large = false;  // For the whole cluster. Known only at the end of a run.
    const TraceJob* recorded = nullptr;  // Valid as long as the policy of its framework.
  };

  // A limit has kept a job from starting.
  struct Limited {
    std::string limit;  // The last one, such as `cpus of account physics`.
    Duration waited;    // Before `since`.
    Time since = kTimeMax;
  };

  // Jobs are numbered in the order of these calls.
  void add(std::optional<Duration> runs, const TraceJob* recorded = nullptr) {
    jobs_.push_back({.runs = runs, .recorded = recorded});
  }
  void set_too_large(std::uint32_t job) { jobs_[job].too_large = true; }

  // One task of the job begins or ceases to wait.
  void task_waits(std::uint32_t job, Time now);
  void task_launched(std::uint32_t job, Time now);
  void task_withdrawn(std::uint32_t job, Time now);

  [[nodiscard]] const std::vector<Job>& jobs() const { return jobs_; }

  [[nodiscard]] std::map<std::uint32_t, Limited>& limited() { return limited_; }  // By job.
  [[nodiscard]] const std::map<std::uint32_t, Limited>& limited() const { return limited_; }

  // The chains decide when the jobs of this framework are submitted.
  void follow(std::shared_ptr<JobChains> chains, std::uint32_t framework) {
    chains_ = std::move(chains);
    framework_ = framework;
  }
  [[nodiscard]] JobChains* chains() const { return chains_.get(); }  // Null without follow().
  [[nodiscard]] std::uint32_t framework() const { return framework_; }

 private:
  std::vector<Job> jobs_;
  std::shared_ptr<JobChains> chains_;
  std::uint32_t framework_ = 0;
  std::map<std::uint32_t, Limited> limited_;
};

}  // namespace meseta
