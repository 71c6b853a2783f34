#include "engine/master/preemption/room_search.hpp"

#include <algorithm>
#include <utility>

#include "engine/master/job_parts.hpp"

namespace meseta::master {

namespace {

// The search steps that all agents of one decision share.
constexpr std::uint32_t kChoiceStepsMax = 4096;
constexpr std::uint32_t kChoiceStepsMin = 64;  // The minimum number of search steps for each agent.
// Each agent gets at least 1 / kChoicePartsMax of the remaining steps.
constexpr std::size_t kChoicePartsMax = 8;
// How many index entries may be scanned, on average, for each agent that a search may list.
constexpr std::int64_t kEntriesPerAgentMax = 16;
// Checking an unsuitable agent costs as much as scanning this many index entries.
constexpr std::int64_t kEntriesPerUnsuitedAgent = 4;

}  // namespace

RoomSearch::RoomSearch(State& m, const WaitingShape& waiting, const RoleSums& offered,
                       Attempt::Pass& pass, Time now)
    : m_(m),
      waiting_(waiting),
      pass_(pass),
      claim_(m, waiting, offered),
      room_(m, waiting, claim_, pass.wake, now),
      victims_(m, waiting, claim_, room_, now) {}

void RoomSearch::record_wait_reason(PreemptionWaitReason reason, const Text& name) {
  if (reason <= pass_.wait_reason) return;
  pass_.wait_reason = reason;
  pass_.name = name;
}

std::optional<PreemptionPlan> RoomSearch::without_victims(Slot agent) {
  if (!room_.measure(agent) || !room_.needs().empty()) return std::nullopt;
  std::optional<Resources> copy = room_.copy_with({}, {});
  if (!copy) return std::nullopt;
  return PreemptionPlan{agent, *std::move(copy), room_.offers()};
}

bool RoomSearch::may_preempt(Priority priority, const Text& role) {
  return priority < waiting_.priority() || claim_.on(role).borrows;
}

bool RoomSearch::is_suitable(Slot agent) {
  record_wait_reason(PreemptionWaitReason::NoAgent);
  if (room_.free_on(agent) == nullptr) return false;
  const Resources& total = m_.allocator->total(m_.agents[agent].id);
  if (total.scalars().contains(waiting_.shape().resources.scalars())) return true;
  record_wait_reason(PreemptionWaitReason::TooLittle);
  return false;
}

void RoomSearch::list_host(AgentId host) {
  const Occupants& occupants = m_.preemption->occupants;
  const auto first = occupants.index().begin();
  if (first != occupants.index().end() && may_preempt(first->priority, first->role))
    record_wait_reason(PreemptionWaitReason::NoAgent);
  const Slot agent = host.valid() ? m_.agents.find(host) : kNoSlot;
  const auto candidate = [&](const Occupant& one) { return may_preempt(one.priority, one.role); };
  if (std::ranges::any_of(occupants.on(agent), candidate) && is_suitable(agent))
    listed_.push_back({agent, kPriorityMin});
}

std::optional<Occupants::Entry> RoomSearch::list_next_agents() {
  const auto& index = m_.preemption->occupants.index();
  const std::uint32_t agents_max = m_.options.preemption.agents_max;
  std::int64_t left = agents_max * kEntriesPerAgentMax;
  for (auto entry = pass_.next ? index.lower_bound(*pass_.next) : index.begin();
       entry != index.end() && pass_.seen.count() != m_.agents.size(); ++entry, --left) {
    if (entry->priority >= waiting_.priority() && claim_.lent().empty()) break;
    if (listed_.size() == agents_max || left <= 0) return *entry;
    if (pass_.seen.test(entry->agent) || !may_preempt(entry->priority, entry->role)) continue;
    pass_.seen.set(entry->agent);
    if (is_suitable(entry->agent)) {
      listed_.push_back({entry->agent, entry->priority});
    } else {
      left -= kEntriesPerUnsuitedAgent;
    }
  }
  return std::nullopt;
}

std::optional<PreemptionPlan> RoomSearch::best_of_listed() {
  std::optional<PreemptionPlan> best;
  std::uint32_t steps_left = kChoiceStepsMax;
  for (std::size_t i = 0; i < listed_.size(); ++i) {
    const auto [agent, lowest] = listed_[i];
    if (best && (best->victims.empty() || lowest > best->cost.levels.front().priority)) break;
    if (i + 1 < listed_.size()) {
      const auto next = m_.preemption->occupants.on(listed_[i + 1].agent);
      prefetch_lines(next.data(), next.size_bytes());
    }
    if (!room_.measure(agent)) continue;
    split_into_tasks(m_, agent);
    const auto parts = static_cast<std::uint32_t>(std::min(listed_.size() - i, kChoicePartsMax));
    const std::uint32_t given = std::max(kChoiceStepsMin, steps_left / parts);
    std::uint32_t steps = given;
    if (auto plan = victims_.choose(best ? &best->cost : nullptr, steps)) {
      best = std::move(plan);
    } else if (!best) {
      const auto [reason, name] = victims_.wait_reason();
      record_wait_reason(reason, name);
    }
    steps_left -= std::min(steps_left, given - steps);
  }
  return best;
}

std::optional<PreemptionPlan> RoomSearch::search_next_agents() {
  const Allocator::PreemptionAccess rooms(*m_.allocator);
  listed_.clear();
  std::optional<Occupants::Entry> next;
  if (const std::optional<AgentId> host = rooms.only_host(waiting_)) {
    list_host(*host);
  } else {
    next = list_next_agents();
  }
  const bool ranked = rooms.ranks_victims();
  std::optional<PreemptionPlan> best = best_of_listed();
  // The policy that ranks victims failed during the search, so search again without it.
  if (ranked && !rooms.ranks_victims()) best = best_of_listed();
  if (!best) {
    pass_.next = std::move(next);
    return std::nullopt;
  }
  for (const Listed& one : listed_) pass_.seen.clear(one.agent);
  return best;
}

}  // namespace meseta::master
