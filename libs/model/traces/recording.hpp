// A Recording is the result of reading a trace's file of jobs. It holds the jobs, and the labels by
// which frameworks select jobs, such as the user or the queue.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "model/traces/trace.hpp"

namespace meseta {

struct TraceLabel {
  std::string field;  // The name of the label, as it is written in a scenario's `select`.
  // For each value of the label, the indices of the jobs that have this value, in increasing order.
  std::map<std::string, std::vector<std::uint32_t>, std::less<>> jobs;
};

struct Recording {
  std::vector<TraceJob> jobs;
  std::vector<TraceLabel> labels;
  std::vector<std::string> warnings;  // Messages about what the reader skipped or assumed.
  // The number of processors of the recorded cluster, or -1 if it is unknown.
  std::int64_t processors = -1;

  [[nodiscard]] static Recording with_labels(std::initializer_list<std::string_view> fields);

  // Appends a job. `values` must have one value for each label, in order. An empty value means that
  // the job does not have that label.
  void add(TraceJob job, std::initializer_list<std::string_view> values);
  // Sorts the jobs by submission time. Jobs with the same time keep their order. Call this before
  // any job has links in TraceJob::after, because these indices are not updated.
  void order_by_submission();
};

// OddJobs counts the jobs that have the same irregularity, so that they are reported in a single
// warning.
class OddJobs {
 public:
  void add(std::string_view name) {
    if (count_++ == 0) first_ = name;
  }
  // If any job was added, adds a warning of the form `FILE: what: 3, such as 'first'` to `to`.
  void report(std::string_view file, std::string_view what, Recording& to) const;

 private:
  std::size_t count_ = 0;
  std::string first_;
};

// Turns `text` into a valid job name. Characters that a task id must not contain are replaced by
// `_`, and the name is cut to 200 bytes.
[[nodiscard]] std::string job_name_of(std::string_view text);

}  // namespace meseta
