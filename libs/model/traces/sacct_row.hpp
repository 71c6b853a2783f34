// A SacctRow is one job from the output of Slurm's `sacct`. Points in time are in seconds since
// 1970.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/saved_time.hpp"

namespace meseta {

// The unparsed fields of one row of sacct's output. A field is empty if the table does not have
// that column.
struct SacctFields {
  // clang-format off
  enum Column : std::uint8_t {
    JobId, JobIdRaw, Cluster, User, Account, Partition, QosName, Constraints, Reservation, State,
    Submit, Eligible, Start, End, Elapsed, ElapsedRaw, Timelimit, TimelimitRaw,
    AllocTres, ReqTres, AllocCpus, NCpus, ReqCpus, AllocNodes, NNodes, ReqMem, ReqGres, Count
  };
  static constexpr std::array<std::string_view, Count> kNames = {
      "JobID", "JobIDRaw", "Cluster", "User", "Account", "Partition", "QOS", "Constraints",
      "Reservation", "State", "Submit", "Eligible", "Start", "End", "Elapsed", "ElapsedRaw",
      "Timelimit", "TimelimitRaw", "AllocTRES", "ReqTRES", "AllocCPUS", "NCPUS", "ReqCPUS",
      "AllocNodes", "NNodes", "ReqMem", "ReqGRES"};
  // clang-format on

  std::array<std::string_view, Count> texts;
  DateOrder dates = DateOrder::Unknown;

  [[nodiscard]] std::string_view id() const {
    return texts[texts[JobId].empty() ? JobIdRaw : JobId];
  }
  [[nodiscard]] bool is_step() const;
};

struct SacctRow {
  std::string id;
  // The number of jobs that this row stands for. The jobs of a job array that have not started
  // share one row.
  std::uint32_t copies = 1;
  std::string cluster;
  std::string user;
  std::string account;
  std::string partition;
  std::string qos;
  std::string constraints;
  std::string reservation;
  bool failed = false;

  std::int64_t submit = 0;
  std::optional<std::int64_t> eligible;
  std::optional<std::int64_t> start;  // The start time, or nullopt if the job never ran.
  std::optional<std::int64_t> end;
  // The running time in seconds, excluding the time for which the job was suspended.
  std::optional<std::int64_t> elapsed;
  std::optional<std::int64_t> limit;

  // The number of nodes, or 0 if it is unknown. The amounts below are totals over all nodes.
  std::int64_t nodes = 0;
  std::int64_t cpus = 0;
  std::int64_t mem_mib = 0;
  std::int64_t gpus = 0;
  // The GPU model that the job requested. Empty if it requested no specific model.
  std::string gpu_model;
  std::optional<std::uint32_t> billing;
  // True if the row has AllocTRES or ReqTRES. If it is false, the job may have used GPUs that the
  // row does not list.
  bool has_tres = false;
  bool has_other_resources =
      false;  // True if the job uses licenses, or generic resources other than GPUs.

  friend bool operator==(const SacctRow&, const SacctRow&) = default;
};

struct SacctRows {
  std::vector<SacctRow> rows;
  std::uint64_t unreadable = 0;
  std::string first_error;
  bool has_constraints = true;  // True if the input has the column Constraints.
  bool lacks_seconds = false;
};

// Parses the fields of one row. Error messages contain no file position.
[[nodiscard]] Result<SacctRow> sacct_row(const SacctFields& fields);

[[nodiscard]] bool is_sacct_table(std::string_view bytes);
[[nodiscard]] Result<SacctRows> read_sacct_table(std::string_view bytes, std::string_view file);
[[nodiscard]] Result<SacctRows> read_sacct_json(std::string_view bytes, std::string_view file);

}  // namespace meseta
