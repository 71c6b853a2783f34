// SacctLog is the jobs that Slurm's `sacct` has listed, as a table or as JSON.
//
// Steps are parts of their jobs, and are not read. Each attempt of a requeued job is a job here.
// docs/reference/traces.md says what becomes of each kind of job.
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
  // Jobs that a replay has in another way than Slurm had them.
  struct Difference {
    std::uint64_t jobs = 0;
    std::string example;
    bool less_load = false;  // If not, it can also be more.
  };

  // Files can overlap. `file` is the name in errors.
  [[nodiscard]] Result<void> add(std::string_view bytes, std::string_view file);
  [[nodiscard]] bool empty() const { return rows_.empty(); }

  // Call it once, after all files. The jobs are ordered by submission, and refer to this log.
  [[nodiscard]] Result<std::vector<SacctJob>> finish();
  // From the first submission to the last time that it has, in seconds since 1970.
  struct Period {
    std::int64_t first = 0;
    std::int64_t last = 0;
  };
  [[nodiscard]] Period period() const { return period_; }
  // By their descriptions.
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

// Also if columns are missing, but not for the output of `squeue`.
[[nodiscard]] bool is_sacct(std::string_view bytes);

// With the labels `partition`, `account`, `user` and `qos`.
[[nodiscard]] Result<Recording> read_sacct(std::string_view bytes, std::string_view file);

}  // namespace meseta
