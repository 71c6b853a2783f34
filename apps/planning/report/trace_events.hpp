// TraceEvents writes a run in the JSON Trace Event Format, which the trace viewer Perfetto can
// open.
//
// Each agent appears as a process, and each task as a slice on one of that process's threads.
// Slices on a thread never overlap. A process named `cluster` holds the counters, and has one
// thread for each fault.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/event/history.hpp"
#include "planning/report/run_layout.hpp"
#include "planning/report/task_record.hpp"

namespace meseta::planning {

class TraceEvents {
 public:
  // `sink` and `layout` must outlive this object.
  TraceEvents(Sink& sink, const RunLayout& layout);

  void add_task(const TaskRecord& task);
  // Adds a counter whose value is `values[i]` during the i-th period of length `interval`.
  void add_counter(std::string_view name, std::span<const double> values, Duration interval);
  // Writes the faults and completes the file.
  void finish(Duration end);

 private:
  struct Track {
    std::uint64_t process;
    std::uint64_t thread;
  };

  // Writes one trace event. The callback `more` adds further members to the event's JSON object.
  template <class More>
  void write(std::string_view phase, std::string_view name, Track track, More more);
  void name_track(std::string_view kind, Track track, std::string_view name);
  Track track_of(const TaskRecord& task);

  Sink& sink_;
  const RunLayout& layout_;
  std::string line_;
  bool first_ = true;
  // The next unused thread id. Threads and processes draw their ids from one range of numbers.
  std::uint64_t next_thread_;
  // The thread ids, indexed by agent and then by TaskRecord::lane.
  std::vector<std::vector<std::uint64_t>> threads_;
};

}  // namespace meseta::planning
