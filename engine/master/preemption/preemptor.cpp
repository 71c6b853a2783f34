#include "engine/master/preemption/preemptor.hpp"

#include <algorithm>
#include <utility>

#include "engine/master/offers.hpp"
#include "engine/master/preemption/occupancy.hpp"

namespace meseta::master {

namespace {

// The work budget of one round, as a number of agents that are searched for victims.
constexpr std::int64_t kAgentsPerRoundMax = 1024;
// This many checks of an agent without victims cost as much as one search for victims.
constexpr std::int64_t kChecksPerAgent = 8;
// Skipping this many agents in spare_agents_ costs as much as one search for victims.
constexpr std::int64_t kSkipsPerAgent = 1024;

}  // namespace

Preemptor::Preemptor(State& m, const Turn& turn)
    : m_(m), turn_(turn), allocator_(*m.allocator), work_left_(kAgentsPerRoundMax) {
  spare_agents_.reserve(m.offers.size() + 1);
  for (const Slot slot : m.frameworks.ordered()) {
    const FrameworkRecord& framework = m.frameworks[slot];
    if (framework.offers.first == kNoSlot) continue;
    std::vector<Quantities> sums(framework.roles.size());
    for_each<&OfferRecord::of_framework>(m.offers, framework.offers,
                                         [&](OfferTable::Number number) {
                                           const OfferRecord& offer = m.offers[number];
                                           sums[offer.role] += offer.resources.ordinary();
                                           if (offer.of_agent.previous == kNoSlot)
                                             add_spare_agent(offer);
                                         });
    for (std::size_t i = 0; i < sums.size(); ++i) offered_.add(framework.roles[i], sums[i]);
  }
  for (const auto& [agent, tasks] : m.preemption->occupants.leaving_by_agent())
    spare_agents_.push_back({agent});
}

void Preemptor::add_spare_agent(const OfferRecord& first) {
  const Resources& free = allocator_.free(m_.agents[first.agent].id);
  SpareAgent loose{first.agent, free.cpus(), free.mem(), free.gpus()};
  for (const OfferRecord* offer = &first;; offer = &m_.offers[offer->of_agent.next]) {
    loose.cpus += offer->resources.cpus();
    loose.mem += offer->resources.mem();
    loose.gpus += offer->resources.gpus();
    if (offer->of_agent.next == kNoSlot) break;
  }
  spare_agents_.push_back(loose);
}

bool Preemptor::needs_hold(const WaitingShape& waiting) const {
  return allocator_.due(waiting) > 0 &&
         allocator_.holds().count < m_.options.preemption.holds_max &&
         allocator_.is_within_team_limits(waiting);
}

void Preemptor::execute(const WaitingShape& waiting, PreemptionPlan plan) {
  for (const OfferTable::Number number : plan.offers) {
    const OfferRecord& offer = m_.offers[number];
    offered_.subtract(m_.frameworks[offer.framework].roles[offer.role], offer.resources.ordinary());
  }
  rescind_offers(m_, plan.offers, turn_);
  for (const auto& [task, loan] : plan.victims) {
    preempt(m_, task,
            {waiting.framework, waiting.role, waiting.shape().name, waiting.priority(), loan},
            turn_);
  }
  Time until = turn_.now + m_.options.preemption.hold;
  for (const Occupant& occupant : m_.preemption->occupants.on(plan.agent)) {
    if (occupant.standing == Occupant::Standing::Leaving)
      until = std::max(until, occupant.deadline);
  }
  // If the role is at its quota limit, the copy must also wait for tasks that are being killed on
  // other agents. So keep the hold until the last deadline.
  const Quotas& quotas = m_.allocator->quotas();
  const Quantities copy = plan.copy.ordinary();
  quotas.for_each_over(waiting.role, [&](const Text& role, const Quota& quota) {
    if (quota.limits.without(quotas.consumed(role)).cap(copy) == copy) return;
    until = std::max(until, m_.preemption->occupants.last_deadline());
  });
  allocator_.hold(waiting, m_.agents[plan.agent].id, std::move(plan.copy), until);
  // Trigger another round, which offers the hold if its resources are all free.
  ++m_.preemption->events;
  --work_left_;
}

void Preemptor::fill(const WaitingShape& waiting, Slot agent, Attempt::Pass& pass,
                     std::uint32_t copies_max) {
  for (; copies_max > 0 && needs_hold(waiting); --copies_max) {
    auto plan = RoomSearch(m_, waiting, offered_, pass, turn_.now).without_victims(agent);
    // Check the claim again, because this copy may exceed the guarantee that gave the first copy
    // its claim.
    if (!plan || (!plan->offers.empty() && !has_claim(m_, waiting))) return;
    execute(waiting, *std::move(plan));
  }
}

void Preemptor::use_spare_agents(const WaitingShape& waiting, Attempt::Pass& pass) {
  work_left_ -= static_cast<std::int64_t>(spare_agents_.size()) / kSkipsPerAgent;
  const Resources& shape = waiting.shape().resources;
  const SpareAgent least{kNoSlot, shape.cpus(), shape.mem(), shape.gpus()};
  std::int64_t looks = 0;
  for (auto next = spare_agents_.begin(); needs_hold(waiting) && has_claim(m_, waiting); ++next) {
    RoomSearch search(m_, waiting, offered_, pass, turn_.now);
    next = std::find_if(next, spare_agents_.end(), [&](const SpareAgent& loose) {
      if (loose.cpus < least.cpus || loose.mem < least.mem || loose.gpus < least.gpus) return false;
      if (++looks % kChecksPerAgent == 0) --work_left_;
      return search.without_victims(loose.agent).has_value();
    });
    if (next == spare_agents_.end()) return;
    fill(waiting, next->agent, pass);
  }
}

bool Preemptor::serve(const WaitingShape& waiting, Attempt::Pass& pass) {
  // Each shape that is served gets a full round's work budget of its own, regardless of how many
  // offers there are.
  std::int64_t own_left = kAgentsPerRoundMax;
  use_spare_agents(waiting, pass);
  while (own_left > 0 && needs_hold(waiting)) {
    if (!has_claim(m_, waiting)) return false;
    const auto work = static_cast<std::int64_t>(
        std::min<std::size_t>(m_.options.preemption.agents_max, m_.agents.size() + 1));
    own_left -= work;
    work_left_ -= work;
    auto plan = RoomSearch(m_, waiting, offered_, pass, turn_.now).search_next_agents();
    if (!plan && !pass.next) return false;
    if (!plan) {
      // An unsuccessful search counts three times, so that the master returns to other events
      // sooner.
      own_left -= 2 * work;
      continue;
    }
    const Slot agent = plan->agent;
    spare_agents_.push_back({agent});
    execute(waiting, *std::move(plan));
    fill(waiting, agent, pass);
    pass.wait_reason = PreemptionWaitReason::NoLowerPriority;
  }
  return true;
}

}  // namespace meseta::master
