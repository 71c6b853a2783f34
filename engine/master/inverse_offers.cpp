#include "engine/master/inverse_offers.hpp"

#include <vector>

#include "engine/master/batches.hpp"

namespace meseta::master {

namespace {

void release_inverse_offer(State& m, Slot offer) {
  const InverseOfferRecord& record = m.inverse_offers[offer];
  unlink<&InverseOfferRecord::of_agent>(m.inverse_offers, m.agents[record.agent].inverse_offers,
                                        offer);
  unlink<&InverseOfferRecord::of_framework>(m.inverse_offers,
                                            m.frameworks[record.framework].inverse_offers, offer);
  m.inverse_offers.release(offer);
}

// Returns the number of inverse offers that belong to the framework.
template <class Call>
void answer(State& m, const Call& call, Slot framework, std::uint64_t& counter, const Turn& turn) {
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
    const AgentId agent = m.agents[m.inverse_offers[offer].agent].id;
    m.allocator->answer_inverse(m.frameworks[framework].id, agent, turn.now, call.refuse);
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

}  // namespace

void make_inverse_offers(State& m, const Turn& turn) {
  std::vector<InverseGrant> grants;
  m.allocator->run_inverse(turn.now, grants);
  Batches<InverseOffers> batches(m);
  for (const InverseGrant& grant : grants) {
    const Slot agent = m.agents.find(grant.agent);
    const Slot framework = m.frameworks.find(grant.framework);
    const Slot offer = m.inverse_offers.make(agent, framework);
    await_answer(m, grant, turn.now);
    append<&InverseOfferRecord::of_agent>(m.inverse_offers, m.agents[agent].inverse_offers, offer);
    append<&InverseOfferRecord::of_framework>(m.inverse_offers,
                                              m.frameworks[framework].inverse_offers, offer);
    ++m.stats.inverse_offers_made;
    batches.add(framework, {.id = m.inverse_offers[offer].id,
                            .agent = grant.agent,
                            .unavailability = m.agents[agent].unavailability});
  }
  batches.send(turn.out);
}

void on(State& m, const AcceptInverse& call, Slot framework, const Turn& turn) {
  answer(m, call, framework, m.stats.inverse_offers_accepted, turn);
}

void on(State& m, const DeclineInverse& call, Slot framework, const Turn& turn) {
  answer(m, call, framework, m.stats.inverse_offers_declined, turn);
}

void rescind_inverse_offers_of_agents(State& m, std::span<const Slot> agents, const Turn& turn) {
  Batches<RescindInverse> batches(m);
  for (const Slot agent : agents) {
    for_each<&InverseOfferRecord::of_agent>(
        m.inverse_offers, m.agents[agent].inverse_offers, [&](Slot offer) {
          ++m.stats.inverse_offers_taken_back;
          batches.add(m.inverse_offers[offer].framework, m.inverse_offers[offer].id);
          release_inverse_offer(m, offer);
        });
  }
  batches.send(turn.out);
}

void withdraw_inverse_offers(State& m, Slot framework) {
  for_each<&InverseOfferRecord::of_framework>(
      m.inverse_offers, m.frameworks[framework].inverse_offers, [&](Slot offer) {
        ++m.stats.inverse_offers_taken_back;
        release_inverse_offer(m, offer);
      });
}

}  // namespace meseta::master
