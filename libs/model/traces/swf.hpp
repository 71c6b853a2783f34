// swf.hpp reads job logs in the Standard Workload Format, version 2.2, of the Parallel Workloads
// Archive.
//
// Each row is a job with eighteen numbers, separated by blanks, commas or semicolons. -1 means
// unknown. A row that begins with `;` or `#` is a comment. The fields, counted from 1:
//
//      1 job number    2 submit [s]   3 wait [s]      4 run time [s]   5 processors allocated
//      6 cpu time [s]  7 memory used  8 processors    9 time asked    10 memory asked for
//     11 status       12 user        13 group        14 executable    15 queue
//     16 partition    17 preceding   18 think time [s]
//
// Memory is in KB per processor. CPU time is the average of the processors, and replaces an unknown
// run time. Status 0 is failed, 1 completed, 5 cancelled. Rows of status 2, 3 and 4 are parts of a
// job. They are ignored if the job has a row of its own, else added up. Others are exit codes of
// jobs that failed. Submit times count from the start of the log, or since 1970. Then the log
// starts at the `UnixStartTime` of its comments, if that is near, or with the first job.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

// -1 means unknown.
struct SwfJob {
  std::int64_t number = 0;
  std::int64_t submit = 0;
  std::int64_t wait = -1;
  std::int64_t run_time = -1;
  std::int64_t processors = 1;  // Allocated, else requested, else 1.
  std::int64_t memory_kb = -1;  // Requested, else used. Per processor.
  std::int64_t status = -1;
  std::int64_t user = -1;
  std::int64_t group = -1;
  std::int64_t queue = -1;
  std::int64_t partition = -1;
  // Fractions of a second, in addition to the times above.
  Duration submit_fraction;
  Duration wait_fraction;
  Duration run_fraction;
  std::int64_t time_requested = -1;
  std::int64_t preceding = -1;  // Number of the job that it waits for.
  Duration think = {};          // From the end of that job to its submission.

  friend bool operator==(const SwfJob&, const SwfJob&) = default;
};

// Resources of one processor.
struct SwfProcessor {
  std::int64_t cpus_milli = 1000;
  std::int64_t mem_mib = 0;  // For jobs without recorded memory.
};

struct SwfLog {
  std::vector<SwfJob> jobs;           // By time of submission, then as in the file. At least one.
  std::vector<std::string> warnings;  // What was ignored or assumed, each with its place.
  std::int64_t processors = -1;       // `MaxProcs` of its comments.
};

// Titles, a last row of sums and a few rows that cannot be read are left out, with a warning.
[[nodiscard]] Result<SwfLog> read_swf(std::string_view bytes, std::string_view file);
// The same without the warnings. So a row that cannot be read is an error.
[[nodiscard]] Result<std::vector<SwfJob>> parse_swf(std::string_view bytes, std::string_view file);

// Whether nothing says how long the job ran. A cancelled job without a run time never ran.
[[nodiscard]] constexpr bool lacks_run_time(const SwfJob& job) {
  return job.run_time < 0 && job.status != 5;
}

// Returns true if the job was cancelled while it waited, was rejected, or has no run time.
[[nodiscard]] bool never_ran(const SwfJob& job);

// One task for each processor. A job that never ran is withdrawn after its recorded waiting time.
[[nodiscard]] TraceJob job_of(const SwfJob& job, const SwfProcessor& processor);

}  // namespace meseta
