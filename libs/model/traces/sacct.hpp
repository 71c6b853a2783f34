// SacctLog reads the jobs that Slurm's `sacct` command has listed, as a table or as JSON.
//
// Job steps are skipped, because they are parts of their jobs. Each attempt of a requeued job
// becomes a separate job. docs/reference/traces.md says how each kind of job is converted.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"
#include "model/traces/sacct_row.hpp"

namespace meseta {

struct SacctJob {
  TraceJob job;
  const SacctRow* row = nullptr;
};

class SacctLog {
 public:
  // One way in which a replay differs from what happened in Slurm, with the number of affected jobs
  // and an example.
  struct Difference {
    std::uint64_t jobs = 0;
    std::string example;
    // True if the difference can only make the replay's load lower than the real load. False if it
    // can also make the load higher.
    bool less_load = false;
  };

  // Adds the jobs from one file. Several files may contain the same jobs. `file` is the file's name
  // in error messages.
  [[nodiscard]] Result<void> add(std::string_view bytes, std::string_view file);
  [[nodiscard]] bool empty() const { return rows_.empty(); }

  // Returns the jobs, ordered by submission time. Call this once, after all files have been added.
  // The jobs point into this log, so the log must outlive them.
  [[nodiscard]] Result<std::vector<SacctJob>> finish();
  // The period from the first submission to the latest time in the log, in seconds since 1970.
  struct Period {
    std::int64_t first = 0;
    std::int64_t last = 0;
  };
  [[nodiscard]] Period period() const { return period_; }
  // Returns the ways in which a replay differs from what happened in Slurm, keyed by their
  // descriptions.
  [[nodiscard]] const std::map<std::string, Difference>& differences() const {
    return differences_;
  }

 private:
  void drop_repeated_rows();
  [[nodiscard]] TraceJob job_of(const SacctRow& row, std::int64_t first, std::int64_t last);
  void note(const std::string& what, const std::string& example, bool less_load,
            std::uint64_t jobs = 1);

  std::vector<SacctRow> rows_;
  Period period_;
  std::map<std::string, Difference> differences_;
};

// Returns true if `bytes` looks like the output of `sacct`, even if required columns are missing.
// Returns false for the output of `squeue`.
[[nodiscard]] bool is_sacct(std::string_view bytes);

// Parses the output of `sacct`. The jobs get the labels `partition`, `account`, `user` and `qos`.
[[nodiscard]] Result<Recording> read_sacct(std::string_view bytes, std::string_view file);

}  // namespace meseta
