// SlurmSite is all that the SlurmPolicy of a replay is made of. What a policy cannot say is a loss.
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
  std::int64_t listed_at = 0;  // When the commands ran, in seconds since 1970.
  ClusterSnapshot& into;

  // The rows that are not of another cluster.
  [[nodiscard]] std::vector<SlurmListing> own(const SlurmListings::Table& table) const;
  void lose(const std::string& what, const std::string& example = "",
            Errs errs = Errs::Either) const {
    into.lose(what, example, {errs});
  }
};

// Sets `slurm` and `backfills` of the snapshot.
void add_slurm_policy(const SlurmSite& site);
// Associations and QOS. `to` must have its periods.
void add_slurm_accounts(const SlurmSite& site, SlurmPolicy& to);  // slurm_accounts.cpp

}  // namespace meseta::planning
