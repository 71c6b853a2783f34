// A JobRecord holds the progress of a job's current run, and the results of its past runs.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "services/visit_all.hpp"

namespace meseta::services {

// A JobRun is one run of a job. It can also record scheduled times at which the job did not run. In
// that case `instances` is the number of missed times, and `began` and `ended` are the first and
// the last missed time.
struct JobRun {
  // The number of the run, counted from 1. 0 if this record stands for missed runs.
  std::uint32_t number = 0;
  std::uint32_t version = 0;
  Time began;  // The wall-clock time at which the run began.
  Time ended = kTimeMax;
  std::uint32_t instances = 0;
  std::uint32_t finished = 0;
  // The reason why the run failed or was missed. Empty if the run has not failed.
  std::string failure;

  [[nodiscard]] bool missed() const { return number == 0; }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.number, self.version, self.began, self.ended, self.instances, self.finished,
              self.failure);
  }
};

struct JobRecord {
  static constexpr std::uint32_t kFinished = UINT32_MAX;
  // The value in `failures` for an index that has used up its retries.
  static constexpr std::uint32_t kFailed = UINT32_MAX - 1;

  // The latest runs, oldest first. The records of missed runs come before all other records.
  std::vector<JobRun> runs;
  // For each index of the latest run: the number of its failures so far, or kFinished, or kFailed.
  std::vector<std::uint32_t> failures;
  // True if the job runs after each run of a scheduled job that it depends on. See
  // dependency_graph.hpp.
  bool follows = false;
  // True if the job has never run, and is in the stage Done only because its first scheduled time
  // has not come yet.
  bool awaits_first_run = false;
  // Maps the name of each task that disappeared for an unknown reason to the task's index in the
  // run.
  std::map<std::string, std::uint32_t> lost;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.runs, self.failures, self.follows, self.awaits_first_run);
  }
};

}  // namespace meseta::services
