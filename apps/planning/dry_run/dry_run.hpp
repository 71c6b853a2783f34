// A DryRun is the result of applying a change of services to a copy of the present cluster. It says
// whether the change fits, which tasks it preempts, and what the loss of each failure domain would
// do afterwards.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "planning/dry_run/cluster_image.hpp"
#include "services/abilities/abilities.hpp"
#include "services/host.hpp"

namespace meseta::planning {

struct DryRunChange {
  services::State state;        // The state of the services after the change has been applied.
  std::set<std::string> named;  // The names of the services and jobs in the services file.
  // The owner of the services. Its name and principal are used only if the services have no
  // framework in the cluster yet.
  services::Owner owner;
  std::string framework_id;
  // What defines a failure domain: `agent`, or the name of an agent property. If it is empty, the
  // agents' domains are used if there are several, and otherwise single agents.
  std::string domain_kind;
  Duration time_max;  // The maximum wall-clock time for the dry run.
  // The abilities of the real agents, keyed by the ids that FrameworkCodec assigns to them. It is
  // nullopt if the master does not report abilities.
  std::optional<services::ClusterAbilities> abilities = {};
  std::vector<services::QuotaLimit> limits = {};  // The quota limits that the master has reported.
  // The number of domains that are first simulated as lost together, to save time. The default is
  // 1/32 of all domains.
  std::optional<std::size_t> losses_together = {};
};

struct DomainLosses {
  struct Harm {
    std::string domain;
    std::vector<std::string> lines;  // One line of text for each service that the loss harms.
  };

  std::string noun;
  std::size_t domains = 0;
  std::vector<Harm> harms;
  std::vector<std::string> left_out;  // The domains whose recovery was not simulated.
  // The error that stopped a simulation. It is empty if none failed, even if time ran out.
  std::string failure;
  std::size_t simulations = 0;
};

struct DryRun {
  // True if the simulated change completed, or stopped making progress, within the time limit.
  bool finished = false;
  // One line for each service that does not become complete, although it is in the file or was
  // complete before.
  std::vector<std::string> unfit_reasons;
  // One line for each incomplete service that is not in the file and was already incomplete before
  // the change.
  std::vector<std::string> unrelated;
  std::vector<std::string> victims;
  // The effects of losing each failure domain. They are computed only if the change fits.
  DomainLosses losses;
  // Warnings about limits of the services that the agents would not enforce.
  std::vector<std::string> warnings = {};
  // True if a service in the file needs an ability, and an agent that may run the service has not
  // reported its abilities.
  bool lacks_abilities = false;
  // The results of unchecked_needs() for the services in the file.
  std::vector<std::string> unchecked = {};
  // True if a team's limit is the reason why a service in `unfit_reasons` does not fit.
  bool exceeds_team_limit = false;
};

[[nodiscard]] Result<DryRun> try_change(ClusterImage cluster, DryRunChange change);

}  // namespace meseta::planning
