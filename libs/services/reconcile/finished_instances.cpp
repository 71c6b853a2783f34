#include "services/reconcile/finished_instances.hpp"

#include <algorithm>
#include <utility>

#include "services/rollout.hpp"

namespace meseta::services {

namespace {

constexpr std::uint32_t kNoSlot = UINT32_MAX;
constexpr std::size_t kAbsentAgentsMax = 1'000;

// Returns the key by which Service::finished is ordered.
auto finish_key(const FinishedInstance& one) { return std::pair(one.version, one.index); }

auto first_finish_from(const Service& service, std::uint32_t version, std::uint32_t index) {
  return std::ranges::lower_bound(service.finished, std::pair(version, index), {}, finish_key);
}

// Sets the slot of each finished instance to the position of its agent in `agents`. A record whose
// agent is missing is kept, because an agent can be unreachable for a while, and a new leader
// learns about the agents one by one.
void find_slots_of_agents(Service& service, std::span<const AgentId> agents) {
  std::size_t absent = 0;
  for (FinishedInstance& one : service.finished) {
    const auto found = std::ranges::lower_bound(agents, one.agent);
    const bool is_present = found != agents.end() && *found == one.agent;
    one.index = is_present ? static_cast<std::uint32_t>(found - agents.begin()) : kNoSlot;
  }
  std::erase_if(service.finished, [&](const FinishedInstance& one) {
    return one.index == kNoSlot && ++absent > kAbsentAgentsMax;
  });
  std::ranges::stable_sort(service.finished, {}, finish_key);
}

}  // namespace

bool note_finish(Service& service, const Instance& ended, const StatusUpdate& status) {
  if (!service.terms.may_finish || !ended.may_finish || status.state != TaskState::Finished ||
      status.task != ended.task || service.removed)
    return false;
  FinishedInstance finished{.version = ended.version, .index = ended.index, .agent = ended.agent};
  if (service.terms.everywhere) {
    finished.index = kNoSlot;
  } else if (!service.has_slots()) {
    finished.index =
        static_cast<std::uint32_t>(first_finish_from(service, finished.version, kNoSlot) -
                                   first_finish_from(service, finished.version, 0));
  }
  std::erase_if(service.finished, [&](const FinishedInstance& one) {
    return one.version == finished.version &&
           (service.terms.everywhere ? one.agent == finished.agent : one.index == finished.index);
  });
  service.finished.insert(first_finish_from(service, finished.version, finished.index), finished);
  return true;
}

void prune_finished(Service& service, std::span<const AgentId> agents) {
  std::erase_if(service.finished, [&](const FinishedInstance& one) {
    const bool is_needed = one.version == service.target.number ||
                           (service.stable && one.version == service.stable->number);
    return !is_needed || !service.terms.may_finish || service.removed ||
           (!service.terms.everywhere && one.index >= service.terms.instances);
  });
  if (service.terms.everywhere) find_slots_of_agents(service, agents);
}

std::uint32_t finished_count(const Service& service) {
  const Version* const version = service.finished.empty() ? nullptr : launched_version(service);
  if (version == nullptr) return 0;
  return static_cast<std::uint32_t>(
      first_finish_from(service, version->number, service.terms.instances) -
      first_finish_from(service, version->number, 0));
}

bool has_finished_unhealthy(const Service& service) {
  const Health& health = service.target.task.health;
  return (health.kind != CheckKind::None || health.follows_image()) && finished_count(service) > 0;
}

bool has_finished(const Service& service, std::size_t slot) {
  const Version* const version = service.finished.empty() ? nullptr : launched_version(service);
  return version != nullptr &&
         std::ranges::binary_search(service.finished,
                                    std::pair(version->number, static_cast<std::uint32_t>(slot)),
                                    {}, finish_key);
}

}  // namespace meseta::services
