// Filters is the table of refused resources: what clients do not want to be offered on an agent.
//
// A filter excludes all offers of an agent that are contained in the refused resources. It holds up
// to and including its last instant. A client can have several filters for an agent. An offer is
// excluded if one of them contains it.
//
// An agent with few filters has a list of them, and each query reads the whole list. An agent with
// many has a crowd, which caches the set of refusing clients for the present free resources. The
// set is computed again when these change, with one comparison for each distinct refusal.
//
// A client has a list of its filters in the order of adding. Adjacent filters with the same end,
// such as those of one DECLINE with many offers, are a group. Only the oldest filter of a group,
// its leader, is in the heap of ends:
//
//     client    o <-> o <-> o <-> o <-> o <-> o        o  a filter
//               |                 |     |
//     heap     12:00             12:07 12:05
//
// A filter takes 36 bytes, a leader 4 more, and a filter in a crowd 8 more. A crowd takes 120 bytes
// and a bit for each client. Equal refused resources are stored once. An agent takes 12 bytes, a
// client 4.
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
  // `free` is the agent's free resources. `whole` tells that offers always have all of them.
  // Returns the stored copy of the refused resources, which is valid until the next call.
  const Resources& add(ClientSlot client, AgentSlot agent, const Resources& refused, Time end,
                       const Resources& free, bool whole);
  void drop_client(ClientSlot client);
  void drop_agent(AgentSlot agent);

  // Drops the filters that ended before `now` and calls `ended(agent, end)` for each.
  template <class Ended>
  void expire(Time now, Ended&& ended);

  // The end of the filter that ends first.
  [[nodiscard]] std::optional<Time> next_end() const;
  [[nodiscard]] std::uint64_t count() const { return count_; }
  [[nodiscard]] std::uint64_t count(ClientSlot client) const;  // Reads each of them.

  // The clients that have refused the offer they would get if `free` were free. Valid until the
  // next call. `offer(client)` returns {resources, number}, where equal numbers mean equal
  // resources.
  template <class OfferTo>
  const Bits& refusing(AgentSlot agent, const Resources& free, OfferTo&& offer);
  // Call this when the client would get another part of the free resources than before.
  void recheck_client(ClientSlot client);

  // Whether the client has refused exactly this offer.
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
    Index older = kNone;  // The client's previous filter.
    Index newer = kNone;  // The client's next filter.
    Index turn = kNone;   // The index in the heap, if it is a leader.
    Index next = kNone;  // The next in the agent's list, the index in the crowd, or the next spare.
  };
  struct Member {
    ClientSlot client;
    Index filter;
  };
  struct Crowd {
    std::vector<Member> members;
    Bits refusing;
    Resources known_for;  // The free resources for which `refusing` was computed.
  };
  struct Agent {
    Index first = kNone;          // The first filter of its list, or the number of its crowd.
    Refusals::Number latest = 0;  // What was refused last, which is often refused again.
    bool crowded = false;
    bool known = false;  // The cached answer of its crowd is valid.
    std::uint8_t listed = 0;
  };

  void grow(ClientSlot client, AgentSlot agent);
  Index enlist(ClientSlot client, Time end);
  void add_to_crowd(Index index, const Resources& free, bool whole);
  void remove(Index index);
  void leave_client(Index index);
  void leave_agent(Index index);
  void leave_crowd(const Filter& filter, Agent& agent);
  void retire(Index index);
  void gather(Agent& agent);
  void scatter(Agent& agent);
  static void join(Crowd& crowd, const Member& member);
  void forget(AgentSlot agent) { agents_[agent].known = false; }

  void push_turn(Index index);
  void erase_turn(Index turn);
  void sift_up(Index turn);
  void sift_down(Index turn);
  void put(Index turn, Index index) { filters_[turns_[turn] = index].turn = turn; }

  // Whether `holds(client, filter)` is true for one of the agent's filters.
  template <class Holds>
  bool any_such(AgentSlot agent, Holds&& holds) const;
  template <class OfferTo>
  void ask(AgentSlot agent, Bits& refusing, OfferTo&& offer);

  Refusals refusals_;
  std::vector<Agent> agents_;
  Pages<Filter> filters_;
  Pages<Time> ends_;  // By filter. Separate, as the heap reads nothing else.
  Slots<Crowd> crowds_;
  std::vector<Index> newest_;  // By client.
  std::vector<Index> turns_;   // The heap of leaders by their ends.
  Bits listed_refusing_;       // The latest result for an agent without a crowd.
  Index spare_ = kNone;
  std::uint64_t count_ = 0;
  std::uint64_t questions_ = 0;
};

inline std::optional<Time> Filters::next_end() const {
  if (turns_.empty()) return std::nullopt;
  return ends_[turns_.front()];
}

template <class Ended>
void Filters::expire(Time now, Ended&& ended) {
  while (!turns_.empty() && ends_[turns_.front()] < now) {
    const Index index = turns_.front();
    const AgentSlot agent = filters_[index].agent;
    const Time end = ends_[index];
    forget(agent);
    remove(index);
    ended(agent, end);
  }
}

template <class Holds>
bool Filters::any_such(AgentSlot agent, Holds&& holds) const {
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
  any_such(agent, [&](ClientSlot client, Index filter) {
    visit(client, refusals_[filters_[filter].refused], ends_[filter]);
    return false;
  });
}

template <class OfferTo>
void Filters::ask(AgentSlot agent, Bits& refusing, OfferTo&& offer) {
  const std::uint64_t first_question = questions_ + 1;
  refusing.clear();
  any_such(agent, [&](ClientSlot client, Index filter) {
    const auto& [resources, number] = offer(client);
    const std::uint64_t question = first_question + number;
    if (question > questions_) questions_ = question;
    if (refusals_.contains(filters_[filter].refused, resources, question)) refusing.set(client);
    return false;
  });
}

template <class OfferTo>
const Bits& Filters::refusing(AgentSlot agent, const Resources& free, OfferTo&& offer) {
  CHECK(any(agent));
  Agent& record = agents_[agent];
  if (!record.crowded) {
    ask(agent, listed_refusing_, offer);
    return listed_refusing_;
  }
  Crowd& crowd = crowds_[record.first];
  if (record.known && crowd.known_for == free) return crowd.refusing;
  ask(agent, crowd.refusing, offer);
  crowd.known_for = free;
  record.known = true;
  return crowd.refusing;
}

}  // namespace meseta
