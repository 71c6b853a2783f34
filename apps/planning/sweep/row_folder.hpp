// RowFolder is the subfolder of `--out` in which the processes of a sweep store the result of each
// run (a Row) and their claims on runs.
//
// Each result is a file whose name consists of the cell's key and the seed. So a sweep reuses the
// results of any earlier sweep with the same input, and never uses results for a different input.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "planning/sweep/claims.hpp"
#include "planning/sweep/sweep_plan.hpp"

namespace meseta::planning {

class RowFolder {
 public:
  // `plan.out` must be set, and `plan` must outlive this object.
  explicit RowFolder(const SweepPlan& plan)
      : plan_(plan), path_(plan.out.value_or("") + "/rows"), claims_(path_, plan.take_over_after) {}

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] Claims& claims() { return claims_; }
  // Returns the name that is used for the run's result file and for its claim.
  [[nodiscard]] std::string name_of(std::size_t run) const;

  // Returns the stored result of the run, or nullopt if the run has not finished or its file is
  // damaged.
  [[nodiscard]] std::optional<Row> row(std::size_t run) const;
  [[nodiscard]] Result<void> keep(std::size_t run, const std::string& bytes) const;

 private:
  const SweepPlan& plan_;
  std::string path_;
  Claims claims_;
};

}  // namespace meseta::planning
