// TraceEvents writes a run in the JSON Trace Event Format, which Perfetto opens.
//
// An agent is a process, and a task is a slice on one of its threads. Slices on a thread never
// overlap. The process `cluster` has the counters, and a thread for each fault.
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
  // Both must outlive this.
  TraceEvents(Sink& sink, const RunLayout& layout);

  void add_task(const TaskRecord& task);
  // Each value lasts for one interval.
  void add_counter(std::string_view name, std::span<const double> values, Duration interval);
  // Adds the faults and ends the file.
  void finish(Duration end);

 private:
  struct Track {
    std::uint64_t process;
    std::uint64_t thread;
  };

  // Writes one event. `more` adds members to it.
  template <class More>
  void write(std::string_view phase, std::string_view name, Track track, More more);
  void name_track(std::string_view kind, Track track, std::string_view name);
  Track track_of(const TaskRecord& task);

  Sink& sink_;
  const RunLayout& layout_;
  std::string line_;
  bool first_ = true;
  std::uint64_t next_thread_;                        // Threads and processes share their numbers.
  std::vector<std::vector<std::uint64_t>> threads_;  // By agent and lane.
};

}  // namespace meseta::planning
