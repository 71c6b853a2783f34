// A DryRun is what a change of services does to a copy of the present cluster: whether it fits,
// what it preempts, and what the loss of each failure domain would do afterwards.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "planning/dry_run/cluster_image.hpp"
#include "services/abilities/abilities.hpp"
#include "services/host.hpp"

namespace meseta::planning {

struct DryRunChange {
  services::State state;        // With the change made.
  std::set<std::string> named;  // The services and jobs of the file.
  services::Owner owner;        // Name and principal count only if it has no framework yet.
  std::string framework_id;
  std::string
      domain_kind;    // `agent`, or a property of agents. Empty: domains, if there are several.
  Duration time_max;  // Real time.
  // By the ids that FrameworkCodec gives the real agents. Absent: the master does not tell.
  std::optional<services::ClusterAbilities> abilities = {};
  std::vector<services::QuotaLimit> limits = {};  // Those that the master has reported.
  // The number of domains that are first lost together. Absent: one in 32 of all domains.
  std::optional<std::size_t> losses_together = {};
};

struct DomainLosses {
  struct Harm {
    std::string domain;
    std::vector<std::string> lines;  // One for each service.
  };

  std::string noun;
  std::size_t domains = 0;
  std::vector<Harm> harms;
  std::vector<std::string> left_out;  // Domains whose recovery was not simulated.
  std::string failure;                // Why, if not for lack of time.
  std::size_t simulations = 0;
};

struct DryRun {
  bool finished = false;               // The change came to an end or a standstill in time.
  std::vector<std::string> misfits;    // A line for each service that does not become complete.
  std::vector<std::string> unrelated;  // The same for others that lack instances already.
  std::vector<std::string> victims;
  DomainLosses losses;                     // Only if it fits.
  std::vector<std::string> warnings = {};  // About limits that would not be enforced.
  // True if a service of the file needs an ability, and some agent has not said whether it has it.
  bool lacks_abilities = false;
  std::vector<std::string> unchecked = {};  // The unchecked_needs() of the services of the file.
  bool exceeds_team_limit = false;          // True if a team's limit is the cause of a misfit.
};

[[nodiscard]] Result<DryRun> try_change(ClusterImage cluster, DryRunChange change);

}  // namespace meseta::planning
