// Filters is the table of offer filters. A filter records resources that a client has declined on
// an agent and does not want to be offered again for some time.
//
// A filter rejects each offer of its agent that is contained in the refused resources. The filter
// applies up to and including its end time. A client can have several filters for an agent, and an
// offer is rejected if any single filter contains it.
//
// An agent with few filters keeps them in a linked list, and each query reads the whole list. An
// agent with many filters keeps them in a Crowd, which also caches the set of clients that refuse
// the agent's current free resources. That set is recomputed when the free resources change, with
// one comparison for each distinct value of refused resources.
//
// Each client has a list of its filters, in the order in which they were added. Adjacent filters
// with the same end time form a group, such as the filters of one DECLINE call with many offers.
// Only the oldest filter of a group, the group's leader, is in the heap of end times:
//
//     client    o <-> o <-> o <-> o <-> o <-> o        o  a filter
//               |                 |     |
//     heap     12:00             12:07 12:05
//
// A filter takes 36 bytes. It takes 4 more if it leads a group, and 8 more if it is in a Crowd. A
// Crowd takes 120 bytes, plus one bit for each client. Equal refused resources are stored only
// once. Each agent takes 12 bytes, and each client 4 bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/refusals.hpp"
#include "engine/allocator/taker.hpp"
#include "engine/base/check.hpp"
#include "engine/base/pages.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

using AgentSlot = std::uint32_t;

class Filters {
 public:
  // Adds a filter by which the client refuses `refused` on the agent until `end`. `free` is the
  // agent's current free resources. `whole` is true if all clients can use all of `free`, because
  // nothing is reserved or revocable. Returns the stored copy of `refused`, which is valid until
  // the next call.
  const Resources& add(ClientSlot client, AgentSlot agent, const Resources& refused, Time end,
                       const Resources& free, bool whole);
  void drop_client(ClientSlot client);
  void drop_agent(AgentSlot agent);

  // Removes the filters that expired before `now`, and calls `ended(agent, end)` for each of them.
  template <class Ended>
  void expire(Time now, Ended&& ended);

  // Returns the earliest end time of any filter, or no value if there are no filters.
  [[nodiscard]] std::optional<Time> next_end() const;
  [[nodiscard]] std::uint64_t count() const { return count_; }
  // Returns the number of the client's filters. This takes linear time.
  [[nodiscard]] std::uint64_t count(ClientSlot client) const;

  // Returns the clients whose filters reject the offer that they would get from the agent's free
  // resources `free`. `offer(client)` must return that offer as {resources, number}. Offers with
  // the same number must have equal resources, which lets comparisons be cached. The result is
  // valid until the next call.
  template <class OfferTo>
  const Bits& refusing(AgentSlot agent, const Resources& free, OfferTo&& offer);
  // Discards the cached results of refusing() that involve the client. Call this when the client
  // can use a different part of an agent's free resources than before, for example after its
  // capabilities have changed.
  void recheck_client(ClientSlot client);

  // Returns true if one of the client's filters for the agent contains `offer`.
  [[nodiscard]] bool refuses(ClientSlot client, AgentSlot agent, const Resources& offer) const;
  [[nodiscard]] bool any_of(ClientSlot client, AgentSlot agent) const;
  [[nodiscard]] bool any_of(ClientSlot client) const {
    return client < newest_.size() && newest_[client] != kNone;
  }
  // Calls `visit(client, refused, end)` for each filter of the agent.
  template <class Visit>
  void for_each(AgentSlot agent, Visit&& visit) const;
  [[nodiscard]] bool any(AgentSlot agent) const {
    return agent < agents_.size() && agents_[agent].first != kNone;
  }

 private:
  using Index = std::uint32_t;
  static constexpr Index kNone = UINT32_MAX;

  struct Filter {
    ClientSlot client = kNoSlot;
    AgentSlot agent = kNoSlot;
    Refusals::Number refused = 0;
    Index older = kNone;  // The same client's next older filter.
    Index newer = kNone;  // The same client's next newer filter.
    // The filter's index in the heap `heap_`. kNone unless the filter is the oldest in a group
    // with the same end time.
    Index heap_index = kNone;
    // If the agent has a linked list, the next filter in that list. If the agent has a Crowd, this
    // filter's index in Crowd::members. For an unused record, the next unused record.
    Index next = kNone;
  };
  struct Member {
    ClientSlot client;
    Index filter;
  };
  struct Crowd {
    std::vector<Member> members;
    Bits refusing;
    Resources cached_for;  // The free resources for which `refusing` was computed.
  };
  struct Agent {
    // The first filter in the agent's linked list, or the index in `crowds_` if `crowded` is true.
    Index first = kNone;
    // The resources that were most recently refused on this agent. The next filter often has the
    // same resources.
    Refusals::Number latest = 0;
    bool crowded = false;
    bool cache_valid = false;  // True if the cached set Crowd::refusing of this agent is valid.
    std::uint8_t listed = 0;
  };

  void grow(ClientSlot client, AgentSlot agent);
  Index allocate(ClientSlot client, Time end);
  void add_to_crowd(Index index, const Resources& free, bool whole);
  void remove(Index index);
  void unlink_from_client(Index index);
  void unlink_from_agent(Index index);
  void unlink_from_crowd(const Filter& filter, Agent& agent);
  void release(Index index);
  void list_to_crowd(Agent& agent);
  void crowd_to_list(Agent& agent);
  static void join(Crowd& crowd, const Member& member);
  void forget(AgentSlot agent) { agents_[agent].cache_valid = false; }

  void heap_push(Index index);
  void heap_erase(Index turn);
  void sift_up(Index turn);
  void sift_down(Index turn);
  void heap_put(Index turn, Index index) { filters_[heap_[turn] = index].heap_index = turn; }

  // Returns true if `holds(client, filter)` is true for at least one of the agent's filters.
  template <class Holds>
  bool any_filter(AgentSlot agent, Holds&& holds) const;
  template <class OfferTo>
  void find_refusing(AgentSlot agent, Bits& refusing, OfferTo&& offer);

  Refusals refusals_;
  std::vector<Agent> agents_;
  Pages<Filter> filters_;
  // The end time of each filter. These are stored apart from `filters_` because heap operations
  // read only the end times.
  Pages<Time> ends_;
  Slots<Crowd> crowds_;
  std::vector<Index> newest_;  // The newest filter of each client, by client slot.
  // A min-heap by end time. For each group of a client's adjacent filters with the same end time,
  // it has the oldest filter.
  std::vector<Index> heap_;
  // The storage for the result of refusing() for an agent that keeps its filters in a linked list.
  Bits listed_refusing_;
  Index spare_ = kNone;
  std::uint64_t count_ = 0;
  std::uint64_t last_query_ = 0;
};

inline std::optional<Time> Filters::next_end() const {
  if (heap_.empty()) return std::nullopt;
  return ends_[heap_.front()];
}

template <class Ended>
void Filters::expire(Time now, Ended&& ended) {
  while (!heap_.empty() && ends_[heap_.front()] < now) {
    const Index index = heap_.front();
    const AgentSlot agent = filters_[index].agent;
    const Time end = ends_[index];
    forget(agent);
    remove(index);
    ended(agent, end);
  }
}

template <class Holds>
bool Filters::any_filter(AgentSlot agent, Holds&& holds) const {
  if (!any(agent)) return false;
  const Agent& record = agents_[agent];
  if (record.crowded) {
    for (const Member& member : crowds_[record.first].members) {
      if (holds(member.client, member.filter)) return true;
    }
    return false;
  }
  for (Index i = record.first; i != kNone; i = filters_[i].next) {
    if (holds(filters_[i].client, i)) return true;
  }
  return false;
}

template <class Visit>
void Filters::for_each(AgentSlot agent, Visit&& visit) const {
  any_filter(agent, [&](ClientSlot client, Index filter) {
    visit(client, refusals_[filters_[filter].refused], ends_[filter]);
    return false;
  });
}

template <class OfferTo>
void Filters::find_refusing(AgentSlot agent, Bits& refusing, OfferTo&& offer) {
  const std::uint64_t first_question = last_query_ + 1;
  refusing.clear();
  any_filter(agent, [&](ClientSlot client, Index filter) {
    const auto& [resources, number] = offer(client);
    const std::uint64_t question = first_question + number;
    if (question > last_query_) last_query_ = question;
    if (refusals_.contains(filters_[filter].refused, resources, question)) refusing.set(client);
    return false;
  });
}

template <class OfferTo>
const Bits& Filters::refusing(AgentSlot agent, const Resources& free, OfferTo&& offer) {
  CHECK(any(agent));
  Agent& record = agents_[agent];
  if (!record.crowded) {
    find_refusing(agent, listed_refusing_, offer);
    return listed_refusing_;
  }
  Crowd& crowd = crowds_[record.first];
  if (record.cache_valid && crowd.cached_for == free) return crowd.refusing;
  find_refusing(agent, crowd.refusing, offer);
  crowd.cached_for = free;
  record.cache_valid = true;
  return crowd.refusing;
}

}  // namespace meseta
