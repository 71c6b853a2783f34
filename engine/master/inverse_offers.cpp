#include "engine/master/inverse_offers.hpp"

#include <vector>

#include "engine/master/batches.hpp"
#include "engine/master/offers.hpp"

namespace meseta::master {

namespace {

Slot add_inverse_offer(State& m, Slot agent, Slot framework) {
  const Slot offer = m.inverse_offers.make(agent, framework);
  append<&InverseOfferRecord::of_agent>(m.inverse_offers, m.agents[agent].inverse_offers, offer);
  append<&InverseOfferRecord::of_framework>(m.inverse_offers,
                                            m.frameworks[framework].inverse_offers, offer);
  ++m.stats.inverse_offers_made;
  return offer;
}

void release_inverse_offer(State& m, Slot offer) {
  const InverseOfferRecord& record = m.inverse_offers[offer];
  unlink<&InverseOfferRecord::of_agent>(m.inverse_offers, m.agents[record.agent].inverse_offers,
                                        offer);
  unlink<&InverseOfferRecord::of_framework>(m.inverse_offers,
                                            m.frameworks[record.framework].inverse_offers, offer);
  m.inverse_offers.release(offer);
}

// Handles a framework's acceptance or refusal of inverse offers. `counter` is incremented for each
// valid inverse offer in the call.
template <class Call>
void on_inverse_answer(State& m, const Call& call, Slot framework, std::uint64_t& counter,
                       const Turn& turn) {
  if (call.offers.size() > m.options.offers_per_call_max) {
    ++m.stats.refusals;
    return;
  }
  for (const OfferId id : call.offers) {
    const Slot offer = m.inverse_offers.find(id);
    // The inverse offer was rescinded or belongs to another framework.
    if (offer == kNoSlot || m.inverse_offers[offer].framework != framework) {
      ++m.stats.ignored;
      continue;
    }
    ++counter;
    if (m.inverse_offers[offer].drain_deadline) {
      release_inverse_offer(m, offer);
      continue;
    }
    const AgentId agent = m.agents[m.inverse_offers[offer].agent].id;
    const FrameworkId caller = m.frameworks[framework].id;
    m.allocator->answer_inverse(caller, agent, turn.now, filter_span(m, caller, call.refuse));
    m.maintenance.answers[agent][m.frameworks[framework].id] = {std::is_same_v<Call, AcceptInverse>,
                                                                turn.now};
    release_inverse_offer(m, offer);
  }
}

void await_answer(State& m, const InverseGrant& grant, Time now) {
  auto& answers = m.maintenance.answers[grant.agent];
  if (!answers.try_emplace(grant.framework, InverseAnswer{std::nullopt, now}).second) return;
  std::erase_if(answers, [&](const auto& one) { return m.frameworks.find(one.first) == kNoSlot; });
}

template <class Chosen>
void rescind_inverse_if(State& m, std::span<const Slot> agents, Chosen chosen, const Turn& turn) {
  Batches<RescindInverse> batches(m);
  for (const Slot agent : agents) {
    for_each<&InverseOfferRecord::of_agent>(
        m.inverse_offers, m.agents[agent].inverse_offers, [&](Slot offer) {
          if (!chosen(m.inverse_offers[offer])) return;
          ++m.stats.inverse_offers_taken_back;
          batches.add(m.inverse_offers[offer].framework, m.inverse_offers[offer].id);
          release_inverse_offer(m, offer);
        });
  }
  batches.send(turn.out);
}

}  // namespace

void make_inverse_offers(State& m, const Turn& turn) {
  std::vector<InverseGrant> grants;
  m.allocator->run_inverse(turn.now, grants);
  Batches<InverseOffers> batches(m);
  for (const InverseGrant& grant : grants) {
    const Slot agent = m.agents.find(grant.agent);
    const Slot framework = m.frameworks.find(grant.framework);
    const Slot offer = add_inverse_offer(m, agent, framework);
    await_answer(m, grant, turn.now);
    batches.add(framework, {.id = m.inverse_offers[offer].id,
                            .agent = grant.agent,
                            .unavailability = m.agents[agent].unavailability});
  }
  batches.send(turn.out);
}

void on(State& m, const AcceptInverse& call, Slot framework, const Turn& turn) {
  on_inverse_answer(m, call, framework, m.stats.inverse_offers_accepted, turn);
}

void on(State& m, const DeclineInverse& call, Slot framework, const Turn& turn) {
  on_inverse_answer(m, call, framework, m.stats.inverse_offers_declined, turn);
}

void rescind_inverse_offers_of_agents(State& m, std::span<const Slot> agents, const Turn& turn) {
  rescind_inverse_if(
      m, agents, [](const auto& offer) { return !offer.drain_deadline; }, turn);
}

void make_drain_offer(State& m, Slot agent, Slot framework, Time deadline, const Turn& turn) {
  const std::optional<Duration> grace_max = m.registry.agent(m.agents[agent].id)->drain->grace_max;
  for (Slot slot = m.agents[agent].inverse_offers.first; slot != kNoSlot;
       slot = m.inverse_offers[slot].of_agent.next) {
    const InverseOfferRecord& inverse_offer = m.inverse_offers[slot];
    if (inverse_offer.framework == framework && inverse_offer.drain_deadline == deadline &&
        inverse_offer.drain_forced == grace_max.has_value())
      return;
  }
  InverseOfferRecord& record = m.inverse_offers[add_inverse_offer(m, agent, framework)];
  record.drain_deadline = deadline;
  record.drain_forced = grace_max.has_value();
  const Duration span = grace_max ? std::max(*grace_max, Duration{1}) : Duration{};
  const InverseOffer offer{.id = record.id,
                           .agent = m.agents[agent].id,
                           .unavailability = {deadline, span},
                           .drains = true};
  turn.out.send(m.frameworks[framework].session, InverseOffers{.offers = {offer}});
  // Rescind the earlier drain offers only after sending the new one, so that the framework never
  // concludes that the drain was cancelled.
  const auto replaced = [&](const InverseOfferRecord& other) {
    return other.framework == framework && other.drain_deadline && other.id != offer.id;
  };
  rescind_inverse_if(m, {&agent, 1}, replaced, turn);
}

void rescind_drain_offers(State& m, Slot agent, const Turn& turn) {
  rescind_inverse_if(
      m, {&agent, 1}, [](const auto& offer) { return offer.drain_deadline.has_value(); }, turn);
}

void withdraw_inverse_offers(State& m, Slot framework) {
  for_each<&InverseOfferRecord::of_framework>(
      m.inverse_offers, m.frameworks[framework].inverse_offers, [&](Slot offer) {
        ++m.stats.inverse_offers_taken_back;
        release_inverse_offer(m, offer);
      });
}

}  // namespace meseta::master
