#include "services/reconcile/ordering.hpp"

#include <algorithm>

#include "services/data/shared_data.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

std::vector<std::string> needs_of(const Service& service) {
  std::vector<std::string> names = service.terms.depends_on;
  names.insert(names.end(), service.target.task.uses.begin(), service.target.task.uses.end());
  return names;
}

bool is_on_an_agent(const Instance& one) { return !one.is_unreachable(); }

}  // namespace

std::vector<OfferPool::Prerequisite> prerequisites_of(const State& state, const Service& service) {
  std::vector<OfferPool::Prerequisite> all;
  for (const std::string& name : needs_of(service)) {
    const Service* const other = state.find(name);
    if (other == nullptr || !other->terms.everywhere || other->removed || other->adopted ||
        !other->failure.empty())
      continue;
    OfferPool::Prerequisite& prerequisite = all.emplace_back();
    prerequisite.service = name;
    prerequisite.constraints = other->target.task.constraints;
    for (const Instance& one : other->instances) {
      const bool need_only_run = is_checked_by_image(*other, one) &&
                                 std::ranges::binary_search(service.terms.only_started, name);
      if (one.listed() || (need_only_run && one.is_running())) prerequisite.ready.insert(one.agent);
    }
    for (const FinishedInstance& one : other->finished) prerequisite.ready.insert(one.agent);
    for (const auto& [agent, vacancy] : other->progress.vacancies) {
      if (vacancy.skipped) prerequisite.ready.insert(agent);
    }
  }
  const Version* const version = launched_version(service);
  if (version == nullptr) return all;
  for (const std::string& owner : owners_of(version->task)) {
    all.push_back({.service = owner, .is_volume = true});
    if (const DataVolume* const volume = shared_volume(state, owner))
      all.back().ready.insert(volume->agent);
  }
  return all;
}

std::set<AgentId> agents_with_users(const State& state, const Service& service) {
  const auto leaves = [](const Instance& one) {
    return one.stop_request.reason == StopReason::Drain;
  };
  if (std::none_of(service.instances.begin(), service.instances.end(), leaves)) return {};
  std::set<AgentId> agents;
  for (const Service& other : state.services) {
    const std::vector<std::string> needs = needs_of(other);
    const bool needs_it = std::find(needs.begin(), needs.end(), service.name) != needs.end();
    const bool can_move =
        !other.has_slots() && !other.terms.job && other.target.task.container.data_owner.empty();
    if (service.terms.everywhere ? other.terms.everywhere && !needs_it : !needs_it || !can_move)
      continue;
    for (const Instance& one : other.instances) {
      if (is_on_an_agent(one)) agents.insert(one.agent);
    }
  }
  return agents;
}

// The search continues through services without instances, because the services that need them may
// still have instances.
std::map<std::string, std::string> needed_by_stopping(const State& state) {
  std::map<std::string, std::string> needed;
  for (const Service& first : state.services) {
    if (!first.removed ||
        std::none_of(first.instances.begin(), first.instances.end(), is_on_an_agent) ||
        needed.contains(first.name))
      continue;
    // Removed services can form a cycle. The service `first` then waits for no other service, which
    // breaks the cycle.
    for (std::vector<const Service*> open{&first}; !open.empty();) {
      const Service& user = *open.back();
      open.pop_back();
      for (const std::string& name : needs_of(user)) {
        const Service* const other = state.find(name);
        if (other != nullptr && other != &first && other->removed &&
            needed.emplace(name, user.name).second)
          open.push_back(other);
      }
    }
  }
  return needed;
}

}  // namespace meseta::services
