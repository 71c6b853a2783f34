// RowFolder is the part of `--out` in which the processes of a sweep keep rows and claims.
//
// A row is a file that is named by the key of its cell and its seed. So a sweep finds the rows of
// any earlier one with the same input, and never those of another input.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "planning/sweep/claims.hpp"
#include "planning/sweep/sweep_plan.hpp"

namespace meseta::planning {

class RowFolder {
 public:
  // The plan must have a folder, and outlive this.
  explicit RowFolder(const SweepPlan& plan)
      : plan_(plan), path_(plan.out.value_or("") + "/rows"), claims_(path_, plan.take_over_after) {}

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] Claims& claims() { return claims_; }
  // The name of the run's claim.
  [[nodiscard]] std::string name_of(std::size_t run) const;

  // None: the run is not done, or its file is damaged.
  [[nodiscard]] std::optional<Row> row(std::size_t run) const;
  [[nodiscard]] Result<void> keep(std::size_t run, const std::string& bytes) const;

 private:
  const SweepPlan& plan_;
  std::string path_;
  Claims claims_;
};

}  // namespace meseta::planning
