// SlurmSite bundles all inputs from which the SlurmPolicy of a replay is built. Any setting that a
// SlurmPolicy cannot represent is recorded as an import loss.
#pragma once

#include <span>
#include <string>

#include "model/traces/sacct.hpp"
#include "planning/import/slurm_listing.hpp"

namespace meseta::planning {

struct SlurmSite {
  const SlurmListing& config;
  const SlurmListings& listings;
  std::span<const SacctJob> jobs;
  SacctLog::Period period;
  // The time at which Slurm's commands were run, in seconds since 1970.
  std::int64_t listed_at = 0;
  ClusterSnapshot& into;

  // Returns the rows of `table`, without the rows that belong to another cluster.
  [[nodiscard]] std::vector<SlurmListing> own_rows(const SlurmListings::Table& table) const;
  void add_loss(const std::string& what, const std::string& example = "",
                Errs errs = Errs::Either) const {
    into.add_loss(what, example, {errs});
  }
};

// Builds the policy, and stores it in the snapshot's fields `slurm` and `backfills`.
void add_slurm_policy(const SlurmSite& site);
// Adds the associations and QOS to `to`. The decay half-life and the calculation period must
// already be set in `to`.
void add_slurm_accounts(const SlurmSite& site, SlurmPolicy& to);  // Defined in slurm_accounts.cpp.

}  // namespace meseta::planning
