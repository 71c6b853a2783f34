// JobLedger merges the records of all tasks in one attempt of a job into a single record. The
// merged record has the sum of the tasks' resources, their earliest start and their latest end. Its
// agent is the tasks' agent with the lowest index, and its CPU ranges are relative to that agent's
// first CPU.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <tuple>
#include <utility>

#include "model/traces/trace.hpp"
#include "planning/report/run_layout.hpp"
#include "planning/report/task_record.hpp"

namespace meseta::planning {

class JobLedger {
 public:
  // `layout` must outlive this object. `closed` is called with each merged record.
  JobLedger(const RunLayout& layout, std::function<void(const TaskRecord&)> closed)
      : layout_(layout), closed_(std::move(closed)) {}

  // Adds a task that has ended. `task.job` must hold the index of the task's job.
  void add(const TaskRecord& task, const TraceJob& job, std::uint32_t attempt);
  // Passes the incomplete attempts to the `closed` callback. These are the attempts for which only
  // some of the job's tasks were added.
  void finish();

 private:
  struct Attempt {
    TaskRecord record;  // The merged record so far. Its CPU ranges use cluster-wide CPU numbers.
    std::uint32_t tasks = 0;
  };

  void emit(TaskRecord& record) const;

  const RunLayout& layout_;
  std::function<void(const TaskRecord&)> closed_;
  // The incomplete attempts, keyed by the framework index, the job index and the attempt number.
  std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, Attempt> open_;
};

}  // namespace meseta::planning
