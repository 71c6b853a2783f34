#include "engine/master/quota_calls.hpp"

#include <algorithm>
#include <cstddef>
#include <variant>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/operator_calls.hpp"
#include "engine/master/preemption/claim.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/quota_recovery.hpp"

namespace meseta::master {

namespace {

// Returns the quotas as they will be once all records that are being stored have been applied.
Quotas planned_quotas(const State& m) {
  Quotas quotas = m.allocator->quotas();
  for (const auto& [ticket, record] : m.staged) {
    const auto* const update = std::get_if<QuotasUpdated>(&record);
    if (update == nullptr) continue;
    const auto done = configure(quotas, update->configs, {.forced = true});
    CHECK(done.has_value());  // The record was validated before it was staged.
  }
  return quotas;
}

// Calls `visit(offer, role)` for each offer, framework by framework.
template <class Visit>
void for_each_offer(const State& m, Visit&& visit) {
  for (const Slot slot : m.frameworks.ordered()) {
    const FrameworkRecord& framework = m.frameworks[slot];
    for_each<&OfferRecord::of_framework>(m.offers, framework.offers, [&](OfferTable::Number offer) {
      visit(offer, framework.roles[m.offers[offer].role]);
    });
  }
}

// Returns `quotas` with offered resources not counted as consumed. Offers can be rescinded, so they
// must not prevent setting a limit.
Quotas without_offers(const State& m, Quotas quotas) {
  for_each_offer(m, [&](OfferTable::Number offer, const Text& role) {
    const RoleSlot slot = quotas.hold(role);
    quotas.discharge(slot, m.offers[offer].resources.ordinary());
  });
  return quotas;
}

std::size_t frameworks_in(const State& m, const Text& role) {
  const auto slots = m.frameworks.ordered();
  const auto count = std::count_if(slots.begin(), slots.end(), [&](Slot slot) {
    const FrameworkRecord& framework = m.frameworks[slot];
    if (!framework.active()) return false;
    const std::vector<Text>& roles = framework.info->roles;
    return std::any_of(roles.begin(), roles.end(),
                       [&](const Text& own) { return lies_within(own, role); });
  });
  return static_cast<std::size_t>(count);
}

Quantities total_free(const State& m) {
  Quantities free;
  for (const Slot slot : m.agents.ordered()) {
    const AgentRecord& agent = m.agents[slot];
    if (agent.state == AgentState::Registered) free += m.allocator->free(agent.id).ordinary();
  }
  return free;
}

// Rescinds the agent's offers that contain some of `wanted`, except offers to `role` and its
// subroles. Returns the resources that this frees.
Quantities rescind_wanted(State& m, Slot agent, const Text& role, const Quantities& wanted,
                          const Turn& turn) {
  std::vector<OfferTable::Number> offers;
  Quantities taken;
  for_each<&OfferRecord::of_agent>(m.offers, m.agents[agent].offers, [&](OfferTable::Number offer) {
    const OfferRecord& record = m.offers[offer];
    if (lies_within(m.frameworks[record.framework].roles[record.role], role)) return;
    if (record.copies > 0 && record.from_preemption)
      return;  // Keep an offer for which tasks were preempted.
    const Quantities ordinary = record.resources.ordinary();
    if (ordinary.min(wanted).empty()) return;
    offers.push_back(offer);
    taken += ordinary;
  });
  rescind_offers(m, offers, turn);
  return taken;
}

void make_room(State& m, const Text& role, Quantities& free, const Turn& turn) {
  const Quotas& quotas = m.allocator->quotas();
  const auto lacking = [&] { return quotas.need(role).min(quotas.headroom() - free); };
  const Quantities wanted = lacking();
  if (wanted.empty()) return;
  const std::size_t frameworks = frameworks_in(m, role);
  std::size_t agents = 0;
  for (const Slot agent : m.agents.ordered()) {
    if (m.offers.size() == 0 || (agents >= frameworks && lacking().empty())) return;
    const Quantities taken = rescind_wanted(m, agent, role, wanted, turn);
    if (taken.empty()) continue;
    free += taken;
    ++agents;
  }
}

}  // namespace

Quantities consumed_without_offers(const State& m, const Text& role) {
  Quantities consumed = m.allocator->quotas().consumed(role);
  for_each_offer(m, [&](OfferTable::Number offer, const Text& own) {
    if (lies_within(own, role)) consumed -= m.offers[offer].resources.ordinary();
  });
  return consumed;
}

void rescind_for_limits(State& m, const Text& role, const Turn& turn) {
  const Quota* const quota = m.allocator->quotas().find(role);
  if (quota == nullptr) return;
  Quantities consumed = m.allocator->quotas().consumed(role);
  const auto excess = [&] { return consumed - quota->limits.cap(consumed); };
  if (excess().empty()) return;
  std::vector<OfferTable::Number> candidates;
  for_each_offer(m, [&](OfferTable::Number offer, const Text& own) {
    if (lies_within(own, role)) candidates.push_back(offer);
  });
  // Rescind last the offers that preemption has freed, and those that are kept for the replacement
  // of a service's task.
  std::stable_partition(candidates.begin(), candidates.end(), [&](OfferTable::Number offer) {
    const OfferRecord& record = m.offers[offer];
    return !record.for_replacement && (record.copies == 0 || !record.from_preemption);
  });
  std::vector<OfferTable::Number> offers;
  for (const OfferTable::Number offer : candidates) {
    const Quantities ordinary = m.offers[offer].resources.ordinary();
    if (ordinary.min(excess()).empty()) continue;
    consumed -= ordinary;
    offers.push_back(offer);
  }
  rescind_offers(m, offers, turn);
}

void rescind_for_guarantees(State& m, std::span<const Text> roles, const Turn& turn) {
  if (m.offers.size() == 0) return;
  Quantities free = total_free(m);
  for (const Text& role : roles) {
    if (!m.allocator->quotas().lends(role)) make_room(m, role, free, turn);
  }
}

void on(State& m, const UpdateQuotas& call, const Turn& turn) {
  const QuotaCheck given{.forced = call.forced, .capacity = &m.allocator->capacity()};
  if (auto valid = check(without_offers(m, planned_quotas(m)), call.configs, given); !valid) {
    return refuse_call(m, call.call, valid.error().message, turn);
  }
  for (const QuotaConfig& config : call.configs) {
    if (!config.lend || m.preemption) continue;
    return refuse_call(
        m, call.call,
        "quota of role '" + config.role.str() +
            "', lend: a loan returns only by preemption; start the masters with --preemption",
        turn);
  }
  persist_call(m, call.call, QuotasUpdated{call.configs}, turn);
}

void on_durable(State& m, const QuotasUpdated& record, const Turn& turn) {
  std::vector<Text> roles;
  bool reranked = false;
  for (const QuotaConfig& config : record.configs) {
    roles.push_back(config.role);
    const Quota* const found = m.allocator->quotas().find(config.role);
    const Quota before = found == nullptr ? Quota{} : *found;
    reranked = reranked || before.priority != config.priority ||
               before.priority_max != config.priority_max;
  }
  const auto done = m.allocator->set_quotas(record.configs, true, turn.now);
  CHECK(done.has_value());
  if (m.preemption && reranked) {
    for (const Slot framework : m.frameworks.ordered()) rank_occupants(m, framework);
  }
  for (const Text& role : roles) rescind_for_limits(m, role, turn);
  rescind_for_guarantees(m, roles, turn);
  if (!m.allocator->quotas().any()) end_recovery(m, turn);
}

}  // namespace meseta::master
