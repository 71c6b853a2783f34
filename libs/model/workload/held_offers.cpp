#include "model/workload/held_offers.hpp"

#include <algorithm>

#include "model/workload/placement_ledger.hpp"

namespace meseta {

namespace {

// By default, the master does not offer less than this much memory (32 MB) unless the offer also
// has CPUs.
constexpr std::int64_t kOfferedMemMin = 32'000;

}  // namespace

std::uint32_t HeldOffers::add(const Offer& offer) {
  const auto [agent, agent_class] = classes_.agent(offer.agent, *offer.info);
  if (agent >= ledgers_.size()) {
    ledgers_.resize(std::size_t{agent} + 1);
    capacities_.resize(ledgers_.size());
  }
  AgentLedger& book = ledgers_[agent];
  if (!book.id.valid()) {
    const NodeCapacity total = NodeCapacity::of(offer.info->resources);
    book = {.id = offer.agent, .agent_class = agent_class, .total = {total.cpus, total.mem}};
    book.expected = book.total;
    capacities_[agent].model = classes_.model(agent_class);
    if (classes_.rules() != nullptr) capacities_[agent].site = classes_.rules()->site(offer.agent);
  }
  book.offers.push_back({offer.id, NodeCapacity::of(offer.resources)});
  list({offer.id, agent});
  capacities_[agent].free.add(book.offers.back().capacity);
  capacities_[agent].spare = {};
  update_expected(agent);
  return agent;
}

void HeldOffers::list(Listed offer) {
  if (listed_.size() > 2 * count_) {
    std::erase_if(listed_, [this](const Listed& one) { return !holds(one); });
  }
  // Each master issues increasing offer ids, so a new offer nearly always belongs at the end.
  auto place = listed_.end();
  while (place != listed_.begin() && offer.id < (place - 1)->id) --place;
  listed_.insert(place, offer);
  ++count_;
}

bool HeldOffers::holds(const Listed& offer) const {
  const std::vector<Held>& offers = ledgers_[offer.agent].offers;
  return std::any_of(offers.begin(), offers.end(),
                     [&](const Held& one) { return one.id == offer.id; });
}

std::optional<std::uint32_t> HeldOffers::rescind(OfferId offer) {
  const auto found = std::partition_point(listed_.begin(), listed_.end(),
                                          [&](const Listed& one) { return one.id < offer; });
  if (found == listed_.end() || found->id != offer || !holds(*found)) return std::nullopt;
  const std::uint32_t agent = found->agent;
  --count_;
  std::vector<Held>& offers = ledgers_[agent].offers;
  const auto held =
      std::find_if(offers.begin(), offers.end(), [&](const Held& one) { return one.id == offer; });
  capacities_[agent].free.subtract(held->capacity);
  offers.erase(held);
  update_expected(agent);
  return agent;
}

std::vector<OfferId> HeldOffers::take(std::uint32_t agent) {
  std::vector<OfferId> ids;
  ids.reserve(ledgers_[agent].offers.size());
  take(agent, ids);
  return ids;
}

void HeldOffers::take(std::uint32_t agent, std::vector<OfferId>& ids) {
  for (const Held& held : ledgers_[agent].offers) ids.push_back(held.id);
  count_ -= ledgers_[agent].offers.size();
  ledgers_[agent].offers.clear();
  JobQueue::Agent& capacity = capacities_[agent];
  if (capacity.free.cpus == 0) capacity.spare.add(capacity.free);
  capacity.free = {};
  update_expected(agent);
}

std::vector<OfferId> HeldOffers::take_all() {
  std::vector<OfferId> all;
  all.reserve(count_);
  for (const Listed& offer : listed_) {
    if (holds(offer)) take(offer.agent, all);
  }
  listed_.clear();
  return all;
}

void HeldOffers::use(std::uint32_t agent, const Need& need, std::int64_t tasks) {
  AgentLedger& book = ledgers_[agent];
  book.tasks += tasks;
  book.used.cpus += need.cpus * tasks;
  book.used.mem += need.mem * tasks;
  update_expected(agent);
}

void HeldOffers::write_off() {
  for (std::uint32_t agent = 0; agent < ledgers_.size(); ++agent) {
    ledgers_[agent].expected = {};
    update_expected(agent);
    ledgers_[agent].awaits_offer = false;
  }
  awaiting_offers_ = 0;
}

void HeldOffers::update_expected(std::uint32_t agent) {
  AgentLedger& book = ledgers_[agent];
  const NodeCapacity& free = capacities_[agent].free;
  const Amounts has{free.cpus + book.used.cpus, free.mem + book.used.mem};
  book.expected = {std::clamp(has.cpus, book.expected.cpus, book.total.cpus),
                   std::clamp(has.mem, book.expected.mem, book.total.mem)};
  // If offered plus used resources exceed the agent's total, a task has ended and its status update
  // is still in transit.
  const bool owes = has.cpus != book.expected.cpus || has.mem > book.total.mem ||
                    has.mem + kOfferedMemMin <= book.expected.mem;
  if (owes != book.awaits_offer) owes ? ++awaiting_offers_ : --awaiting_offers_;
  book.awaits_offer = owes;
}

}  // namespace meseta
