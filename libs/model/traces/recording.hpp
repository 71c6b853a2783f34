// Recording is what a reader makes of a file of jobs: the jobs, and the labels by which frameworks
// select them, such as the user or the queue.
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
  std::string field;  // Its name in `select`.
  // The indices of the jobs that have each value, increasing.
  std::map<std::string, std::vector<std::uint32_t>, std::less<>> jobs;
};

struct Recording {
  std::vector<TraceJob> jobs;
  std::vector<TraceLabel> labels;
  std::vector<std::string> warnings;  // What was left out or assumed.
  std::int64_t processors = -1;       // Of the recorded cluster. -1: unknown.

  [[nodiscard]] static Recording with_labels(std::initializer_list<std::string_view> fields);

  // `values` has one for each label. An empty one means that the job has none.
  void add(TraceJob job, std::initializer_list<std::string_view> values);
  // Jobs of the same time keep their order. No job may wait for another yet.
  void order_by_submission();
};

// Jobs that are odd in the same way. They are reported together.
class OddJobs {
 public:
  void add(std::string_view name) {
    if (count_++ == 0) first_ = name;
  }
  // Adds the warning `FILE: what: 3, such as 'first'`, if there are any.
  void report(std::string_view file, std::string_view what, Recording& to) const;

 private:
  std::size_t count_ = 0;
  std::string first_;
};

// A text as the name of a task: `_` replaces what the id of a task must not contain.
[[nodiscard]] std::string job_name_of(std::string_view text);

}  // namespace meseta
