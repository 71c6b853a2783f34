#include "engine/master/offers.hpp"

#include <cstdint>
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/prefetch.hpp"
#include "engine/base/vectors.hpp"
#include "engine/master/batches.hpp"
#include "engine/master/inverse_offers.hpp"
#include "engine/master/preemption/rounds.hpp"

namespace meseta::master {

namespace {

// Returns the number of consecutive grants at the start of `grants` that have the same framework
// and role.
std::size_t series_size(std::span<const Grant> grants) {
  const Grant& first = grants.front();
  std::size_t size = 1;
  while (size < grants.size() && grants[size].framework == first.framework &&
         grants[size].role == first.role) {
    ++size;
  }
  return size;
}

// Prefetches the agents of a small number of grants, which are scattered over the agent table. A
// large number of grants follows the table's order and needs no prefetching.
void prefetch_agents(const State& m) {
  constexpr std::size_t kFewMax = 64;
  if (m.grants.size() < 2 || m.grants.size() > kFewMax) return;
  for (const Grant& grant : m.grants) {
    prefetch_lines(&m.agents[m.agents.find(grant.agent)], 2 * kCacheLine);
  }
  for (const Grant& grant : m.grants) m.agents[m.agents.find(grant.agent)].info.prefetch();
}

// Turns grants for one framework and role into offers. The grants before `held_end` are for
// resources that preemption has freed and held.
void add_offers(State& m, std::span<Grant> grants, const Grant* held_end, Batches<Offers>& batches,
                Time now) {
  const Slot framework = m.frameworks.find(grants.front().framework);
  FrameworkRecord& client = m.frameworks[framework];
  CHECK(client.state == FrameworkState::Connected);
  const std::uint16_t role = client.place_of(grants.front().role);
  std::vector<Offer>& offers = batches.list(framework);
  for (Grant& grant : grants) {
    const Slot slot = m.agents.find(grant.agent);
    AgentRecord& agent = m.agents[slot];
    const OfferTable::Number number = m.offers.add();
    OfferRecord& record = m.offers[number];
    record.resources = grant.resources;
    record.made = now;
    record.agent = slot;
    record.framework = framework;
    record.mark = 0;
    record.role = role;
    record.copies = grant.copies;
    record.for_replacement = false;
    if (grant.copies > 0) {
      record.shape = grant.shape;
      record.priority = grant.priority;
      record.from_preemption = &grant < held_end;
    }
    append<&OfferRecord::of_agent>(m.offers, agent.offers, number);
    append<&OfferRecord::of_framework>(m.offers, client.offers, number);
    append_made(offers, [&] {
      return Offer{.id = m.offers.id(number),
                   .agent = grant.agent,
                   .info = agent.info,
                   .role = std::move(grant.role),
                   .resources = std::move(grant.resources),
                   .unavailability = agent.unavailability,
                   .shape = std::move(grant.shape)};
    });
  }
  m.stats.offers_made += grants.size();
}

// Returns the copies in an offer that was not accepted to the framework's demand, so that they are
// offered again.
void return_copies(State& m, const OfferRecord& record, Time now) {
  if (record.copies == 0) return;
  const FrameworkRecord& framework = m.frameworks[record.framework];
  m.allocator->settle(framework.id, framework.roles[record.role], {record.shape, record.copies});
  if (record.from_preemption)
    record_hold_use(m, record.framework, framework.roles[record.role], false, now);
}

void rescind(State& m, OfferTable::Number offer, Batches<Rescind>& batches, const Turn& turn) {
  ++m.stats.offers_rescinded;
  batches.add(m.offers[offer].framework, m.offers.id(offer));
  recover_offer(m, offer, turn.now);
}

}  // namespace

void make_offers(State& m, const Turn& turn) {
  ++m.stats.runs;
  m.grants.clear();
  const std::uint64_t held_before = m.allocator->stats().holds_granted;
  m.allocator->run(turn.now, m.grants);
  const Grant* const held_end =
      m.grants.data() + (m.allocator->stats().holds_granted - held_before);
  prefetch_agents(m);
  Batches<Offers> batches(m);
  std::vector<std::span<Grant>> all_series;
  for (std::span<Grant> rest = m.grants; !rest.empty();) {
    const std::span<Grant> series = all_series.emplace_back(rest.first(series_size(rest)));
    batches.expect(m.frameworks.find(series.front().framework),
                   static_cast<std::uint32_t>(series.size()));
    rest = rest.subspan(series.size());
  }
  for (const std::span<Grant> series : all_series)
    add_offers(m, series, held_end, batches, turn.now);
  batches.send(turn.out);
  make_inverse_offers(m, turn);
}

void on(State& m, const Decline& call, Slot framework, const Turn& turn) {
  decline(m, framework, call.offers, call.refuse, turn);
}

void decline(State& m, Slot framework, std::span<const OfferId> offers,
             std::optional<Duration> refuse, const Turn& turn) {
  if (offers.size() > m.options.offers_per_call_max) {
    ++m.stats.refusals;
    return;
  }
  ++m.stats.declines;
  const FrameworkRecord& owner = m.frameworks[framework];
  // Consecutive offers of the same role are returned to the allocator in one call. Their records
  // are released only afterwards, because m.declined points into them.
  std::uint16_t role = 0;
  const auto give_back = [&] {
    if (m.declined.empty()) return;
    m.allocator->decline(owner.id, owner.roles[role], m.declined, turn.now,
                         filter_span(m, owner.id, refuse));
    m.stats.offers_declined += m.declined.size();
    m.declined.clear();
  };
  const std::uint32_t mark = m.offers.fresh_mark();
  for (const OfferId id : offers) {
    const OfferTable::Number offer = m.offers.find(id);
    // The offer was rescinded, belongs to another framework, or is listed twice.
    if (offer == kNoSlot || m.offers[offer].framework != framework ||
        m.offers[offer].mark == mark) {
      ++m.stats.ignored;
      continue;
    }
    OfferRecord& record = m.offers[offer];
    record.mark = mark;
    m.answered.push_back(offer);
    return_copies(m, record, turn.now);
    if (record.role != role) give_back();
    role = record.role;
    DeclinedOffer& declined = m.declined.emplace_back();
    declined.agent = m.agents[record.agent].id;
    declined.resources = &record.resources;
  }
  give_back();
  for (const OfferTable::Number offer : m.answered) release_offer(m, offer);
  m.answered.clear();
}

void release_offer(State& m, OfferTable::Number offer) {
  const OfferRecord& record = m.offers[offer];
  unlink<&OfferRecord::of_agent>(m.offers, m.agents[record.agent].offers, offer);
  unlink<&OfferRecord::of_framework>(m.offers, m.frameworks[record.framework].offers, offer);
  m.offers.release(offer);
}

void recover_offer(State& m, OfferTable::Number offer, Time now) {
  const OfferRecord& record = m.offers[offer];
  const FrameworkRecord& framework = m.frameworks[record.framework];
  return_copies(m, record, now);
  m.allocator->rescind(framework.id, framework.roles[record.role], m.agents[record.agent].id,
                       record.resources, now);
  release_offer(m, offer);
}

void rescind_offers(State& m, std::span<const OfferTable::Number> offers, const Turn& turn) {
  Batches<Rescind> batches(m);
  for (const OfferTable::Number offer : offers) rescind(m, offer, batches, turn);
  batches.send(turn.out);
}

void recall_offers(State& m, const Turn& turn) {
  Batches<Rescind> batches(m);
  for (auto offer = m.offers.oldest(); offer != kNoSlot; offer = m.offers.oldest()) {
    const OfferRecord& record = m.offers[offer];
    const FrameworkRecord& framework = m.frameworks[record.framework];
    ++m.stats.offers_rescinded;
    batches.add(record.framework, m.offers.id(offer));
    return_copies(m, record, turn.now);
    m.allocator->recall(framework.id, framework.roles[record.role], m.agents[record.agent].id,
                        record.resources, turn.now);
    release_offer(m, offer);
  }
  batches.send(turn.out);
}

void rescind_offers_of_agents(State& m, std::span<const Slot> agents, const Turn& turn) {
  Batches<Rescind> batches(m);
  for (const Slot agent : agents) {
    for_each<&OfferRecord::of_agent>(
        m.offers, m.agents[agent].offers,
        [&](OfferTable::Number offer) { rescind(m, offer, batches, turn); });
  }
  batches.send(turn.out);
}

std::optional<Duration> offer_timeout(const State& m) {
  if (m.options.offer_timeout || !m.limiter->limits()) return m.options.offer_timeout;
  return kLimitedOfferTimeout;
}

OfferDeadline first_deadline(const State& m, Duration timeout) {
  OfferDeadline first;
  if (m.options.externals == nullptr) {
    first.offer = m.offers.oldest();
    if (first.offer != kNoSlot) first.at = m.offers[first.offer].made + timeout;
    return first;
  }
  for (const Slot slot : m.frameworks.ordered()) {
    const FrameworkRecord& framework = m.frameworks[slot];
    if (framework.offers.empty()) continue;
    const Time at = m.offers[framework.offers.first].made +
                    timeout_for(m.options.externals, framework.id, timeout);
    if (at < first.at) first = {framework.offers.first, at};
  }
  return first;
}

std::optional<Duration> filter_span(const State& m, FrameworkId framework,
                                    std::optional<Duration> refuse) {
  if (!is_external_framework(m.options.externals, framework)) return refuse;
  return m.options.externals->stretch(refuse && *refuse >= Duration{} ? *refuse : kRefuseDefault);
}

void rescind_old_offers(State& m, const Turn& turn) {
  const std::optional<Duration> timeout = offer_timeout(m);
  if (!timeout) return;
  Batches<Rescind> batches(m);
  for (auto first = first_deadline(m, *timeout); first.at <= turn.now;
       first = first_deadline(m, *timeout)) {
    rescind(m, first.offer, batches, turn);
  }
  batches.send(turn.out);
}

void withdraw_offers(State& m, Slot framework, const Turn& turn) {
  for_each<&OfferRecord::of_framework>(m.offers, m.frameworks[framework].offers,
                                       [&](OfferTable::Number offer) {
                                         ++m.stats.offers_withdrawn;
                                         recover_offer(m, offer, turn.now);
                                       });
}

}  // namespace meseta::master
