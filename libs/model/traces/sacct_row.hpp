// SacctRow is one job as `sacct` lists it. Times are seconds since 1970.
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

// The texts of a row, as a table has them. Empty if it lacks the column.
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
  std::uint32_t copies = 1;  // The jobs of an array that have not started share a row.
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
  std::optional<std::int64_t> start;  // Empty if the job never ran.
  std::optional<std::int64_t> end;
  std::optional<std::int64_t> elapsed;  // Without the time for which it was suspended.
  std::optional<std::int64_t> limit;

  std::int64_t nodes = 0;  // 0: unknown. The amounts are those of all nodes.
  std::int64_t cpus = 0;
  std::int64_t mem_mib = 0;
  std::int64_t gpus = 0;
  std::string gpu_model;  // That it has asked for.
  std::optional<std::uint32_t> billing;
  bool has_tres = false;    // If not, it can have had GPUs that are not listed.
  bool has_others = false;  // Licenses, or generic resources other than GPUs.

  friend bool operator==(const SacctRow&, const SacctRow&) = default;
};

struct SacctRows {
  std::vector<SacctRow> rows;
  std::uint64_t unreadable = 0;
  std::string first_error;
  bool has_constraints = true;  // The column.
  bool lacks_seconds = false;
};

// Errors have no place.
[[nodiscard]] Result<SacctRow> sacct_row(const SacctFields& fields);

[[nodiscard]] bool is_sacct_table(std::string_view bytes);
[[nodiscard]] Result<SacctRows> read_sacct_table(std::string_view bytes, std::string_view file);
[[nodiscard]] Result<SacctRows> read_sacct_json(std::string_view bytes, std::string_view file);

}  // namespace meseta
