// These functions read job logs in version 2.2 of the Standard Workload Format (SWF) of the
// Parallel Workloads Archive.
//
// Each row describes a job with eighteen numbers, separated by whitespace, commas or semicolons. -1
// means unknown. A row that begins with `;` or `#` is a comment. The fields, counted from 1, are:
//
//      1 job number    2 submit [s]   3 wait [s]      4 run time [s]   5 processors allocated
//      6 cpu time [s]  7 memory used  8 processors    9 time asked    10 memory asked for
//     11 status       12 user        13 group        14 executable    15 queue
//     16 partition    17 preceding   18 think time [s]
//
// Memory is in KB per processor. The CPU time is the average over the processors, and is used if
// the run time is unknown.
//
// Status 0 means failed, 1 completed, and 5 cancelled. A row with status 2, 3 or 4 describes a part
// of a job. The parts are ignored if there is also a row for the whole job, and are added up
// otherwise. Any other status except -1 is taken as the exit code of a failed job.
//
// Submit times count from the start of the log or from 1970. In the second case, the log starts at
// the `UnixStartTime` in its comments if that is less than ten years before the first job, and
// otherwise at the first job.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

// One job of an SWF log. In every integer field, -1 means that the value is unknown.
struct SwfJob {
  std::int64_t number = 0;
  std::int64_t submit = 0;
  std::int64_t wait = -1;
  std::int64_t run_time = -1;
  // The number of allocated processors. If that is unknown, the number of requested processors, or
  // else 1.
  std::int64_t processors = 1;
  // The requested memory per processor. If that is unknown, the used memory per processor.
  std::int64_t memory_kb = -1;
  std::int64_t status = -1;
  std::int64_t user = -1;
  std::int64_t group = -1;
  std::int64_t queue = -1;
  std::int64_t partition = -1;
  // The fractions of a second that are added to `submit`, `wait` and `run_time`.
  Duration submit_fraction;
  Duration wait_fraction;
  Duration run_fraction;
  std::int64_t time_requested = -1;
  std::int64_t preceding = -1;  // The number of the job that this job waits for.
  // The time from the end of the job `preceding` to the submission of this job.
  Duration think = {};

  friend bool operator==(const SwfJob&, const SwfJob&) = default;
};

// The resources that one processor of an SWF log stands for.
struct SwfProcessor {
  std::int64_t cpus_milli = 1000;
  std::int64_t mem_mib = 0;  // The memory per processor for jobs whose memory was not recorded.
};

struct SwfLog {
  // The jobs, sorted by submission time. Jobs with the same time keep the order of the file. There
  // is at least one job.
  std::vector<SwfJob> jobs;
  // Messages about what the reader skipped or assumed, each with its position in the file.
  std::vector<std::string> warnings;
  // The value of `MaxProcs` in the log's comments, or -1 if it is missing.
  std::int64_t processors = -1;
};

// Parses an SWF log. Title rows, a final row of totals, and a few rows that cannot be parsed are
// skipped with a warning.
[[nodiscard]] Result<SwfLog> read_swf(std::string_view bytes, std::string_view file);
// Like read_swf(), but returns only the jobs and no warnings. Any row that cannot be parsed is
// therefore an error.
[[nodiscard]] Result<std::vector<SwfJob>> parse_swf(std::string_view bytes, std::string_view file);

// Returns true if the log does not say how long the job ran. This excludes a cancelled job without
// a run time, because such a job never ran.
[[nodiscard]] constexpr bool lacks_run_time(const SwfJob& job) {
  return job.run_time < 0 && job.status != 5;
}

// Returns true if the job was cancelled while it waited, was rejected, or has no run time.
[[nodiscard]] bool never_ran(const SwfJob& job);

// Converts an SWF job into a trace job that has one task for each processor. A job that never ran
// is withdrawn after its recorded waiting time.
[[nodiscard]] TraceJob job_of(const SwfJob& job, const SwfProcessor& processor);

}  // namespace meseta
