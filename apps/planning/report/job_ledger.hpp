// JobLedger joins the records of the tasks of one attempt of a job into one record. That has the
// sum of their resources, their first start and their last end. Its agent is their first, from
// which its CPUs are counted.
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
  // The layout must outlive this.
  JobLedger(const RunLayout& layout, std::function<void(const TaskRecord&)> closed)
      : layout_(layout), closed_(std::move(closed)) {}

  // The task has ended, and has the position of its job.
  void add(const TaskRecord& task, const TraceJob& job, std::uint32_t attempt);
  // Hands over the attempts that had only some of the tasks of their job.
  void finish();

 private:
  struct Attempt {
    TaskRecord record;  // Its CPUs are counted through the cluster.
    std::uint32_t tasks = 0;
  };

  void hand_over(TaskRecord& record) const;

  const RunLayout& layout_;
  std::function<void(const TaskRecord&)> closed_;
  // By framework, job and attempt.
  std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, Attempt> open_;
};

}  // namespace meseta::planning
