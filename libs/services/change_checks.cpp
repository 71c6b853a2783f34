#include "services/change_checks.hpp"

#include <algorithm>

#include "engine/base/try.hpp"
#include "services/data/data_checks.hpp"
#include "services/data/shared_data.hpp"
#include "services/dependency_graph.hpp"
#include "services/network/network_entry.hpp"
#include "services/reconcile/recovery.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

// Checks the services that `service` names in `uses`. A service that is not deployed yet is allowed
// there, so that files can be deployed in any order.
Result<void> check_uses(const State& before, const State& state, const Service& service) {
  for (const std::string& name : service.target.task.uses) {
    const Service* const other = state.find(name);
    if (other == nullptr) continue;
    const std::string uses = "'" + service.name + "' uses '" + name + "'";
    if (other->terms.job)
      return refuse(uses + ", which is a job; expected the job in depends_on instead");
    if (other->removed && !before.find(name)->removed)
      return refuse(uses + "; remove both, or neither");
  }
  return {};
}

// Refuses two kinds of scaling while a canary runs. Scaling to 0 is refused because the update
// would then count as complete. A service with data cannot scale at all, because the canary would
// move to another volume and leave what it has written to the old version.
Result<void> check_canary_scaling(const Service* before, const Service& service) {
  if (before == nullptr || before->canaries() == 0 || service.terms.update.canary == 0 ||
      before->target.number != service.target.number)
    return {};
  const std::uint32_t instances = service.terms.instances;
  if (service.has_data() ? instances == before->terms.instances : instances > 0) return {};
  return refuse("'" + service.name + "' has a canary, and cannot scale to " +
                std::to_string(instances) + "; first use `meseta promote " + service.name +
                "` or `meseta rollback " + service.name + "`");
}

}  // namespace

Result<void> check_not_held(const Change& change, const State& state) {
  const auto is_instance = [](const Change::Subject& one) {
    return one.name.find('.') != std::string::npos;
  };
  const bool stops_unknown =
      change.kind == Change::Kind::Down && !change.subjects.empty() &&
      std::all_of(change.subjects.begin(), change.subjects.end(), is_instance);
  if (!state.held || stops_unknown) return {};
  return refuse(std::string("the namespace cannot be changed: ") + kHeldText);
}

Result<void> check_consistency(const State& before, const State& state) {
  std::uint64_t instances = 0;
  std::uint64_t of_jobs = 0;
  for (const Service& service : state.services) {
    if (service.removed) continue;
    TRY(check_uses(before, state, service));
    TRY(check_canary_scaling(before.find(service.name), service));
    const Service* const old = before.find(service.name);
    if (old == nullptr || old->terms != service.terms ||
        old->target.number != service.target.number)
      TRY(check_updates_can_end(service));
    if (service.terms.job) of_jobs += service.terms.instances;
    if (!service.terms.job && !service.terms.everywhere) instances += service.terms.instances;
    for (const std::string& name : service.terms.depends_on) {
      const Service* const other = state.find(name);
      if (other != nullptr && !other->removed) continue;
      return refuse("'" + service.name + "' depends on '" + name + "'; remove both, or neither");
    }
  }
  if (instances > kInstancesMax) {
    return refuse("the services would have " + std::to_string(instances) +
                  " instances in total; expected at most " + std::to_string(kInstancesMax));
  }
  if (of_jobs > kInstancesMax) {
    return refuse("the jobs would have " + std::to_string(of_jobs) +
                  " instances in total; expected at most " + std::to_string(kInstancesMax));
  }
  if (state.services.size() > kServicesMax) {
    return refuse("there would be " + std::to_string(state.services.size()) +
                  " services and jobs; expected at most " + std::to_string(kServicesMax));
  }
  TRY(check_private_network(state));
  TRY(check_shared_data(before, state));
  return check_no_cycle(state);
}

}  // namespace meseta::services
