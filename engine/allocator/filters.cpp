#include "engine/allocator/filters.hpp"

#include <utility>

#include "engine/base/vectors.hpp"

namespace meseta {

namespace {

// The maximum length of an agent's linked list of filters. With more filters, the faster Crowd is
// worth its extra memory.
constexpr std::uint8_t kListedMax = 8;

// A Crowd with fewer filters than this is converted back to a linked list.
constexpr std::size_t kCrowdMin = 4;

// A Crowd's vector is shrunk when its capacity is more than this many times its size.
constexpr std::size_t kShrinkFactor = 4;

}  // namespace

// Makes sure that there are records for the client and the agent, and at least one unused filter
// record.
[[gnu::noinline]] void Filters::grow(ClientSlot client, AgentSlot agent) {
  if (agents_.size() <= agent) {
    make_room(agents_, agent + 1);
    agents_.resize(agent + 1);
  }
  if (newest_.size() <= client) newest_.resize(client + 1, kNone);
  if (spare_ != kNone) return;
  CHECK(filters_.size() < kNone);
  spare_ = filters_.add();
  ends_.add();
}

// Creates a filter and adds it to the client's list as the newest. The caller must still add the
// filter to its agent.
inline Filters::Index Filters::allocate(ClientSlot client, Time end) {
  const Index index = spare_;
  Filter& filter = filters_[index];
  spare_ = filter.next;
  ends_[index] = end;
  filter.client = client;
  filter.newer = kNone;
  filter.older = std::exchange(newest_[client], index);
  if (filter.older != kNone) filters_[filter.older].newer = index;
  filter.heap_index = kNone;
  if (filter.older == kNone || ends_[filter.older] != end) heap_push(index);
  return index;
}

const Resources& Filters::add(ClientSlot client, AgentSlot agent, const Resources& refused,
                              Time end, const Resources& free, bool whole) {
  if (spare_ == kNone || agents_.size() <= agent || newest_.size() <= client) grow(client, agent);
  const Index index = allocate(client, end);
  Filter& filter = filters_[index];
  filter.agent = agent;
  ++count_;
  Agent& record = agents_[agent];
  filter.refused = record.latest = refusals_.acquire(refused, record.latest);
  if (record.crowded || record.listed == kListedMax) {
    add_to_crowd(index, free, whole);
  } else {
    filter.next = std::exchange(record.first, index);
    ++record.listed;
  }
  return refusals_[filter.refused];
}

[[gnu::noinline]] void Filters::add_to_crowd(Index index, const Resources& free, bool whole) {
  Filter& filter = filters_[index];
  Agent& record = agents_[filter.agent];
  if (!record.crowded) list_to_crowd(record);
  Crowd& crowd = crowds_[record.first];
  filter.next = static_cast<Index>(crowd.members.size());
  join(crowd, {filter.client, index});
  if (!whole || crowd.cached_for != free) {
    record.cache_valid = false;
  } else if (refusals_[filter.refused].contains(free)) {
    crowd.refusing.set(filter.client);
  }
}

std::uint64_t Filters::count(ClientSlot client) const {
  if (client >= newest_.size()) return 0;
  std::uint64_t count = 0;
  for (Index index = newest_[client]; index != kNone; index = filters_[index].older) ++count;
  return count;
}

void Filters::remove(Index index) {
  unlink_from_client(index);
  unlink_from_agent(index);
  release(index);
}

// Marks the filter's record as unused. The filter must already be unlinked from its client and its
// agent.
void Filters::release(Index index) {
  refusals_.release(filters_[index].refused);
  filters_[index].next = std::exchange(spare_, index);
  --count_;
}

// Unlinks the filter from its client's list. If the filter is in the heap of end times, the next
// filter with the same end time replaces it there.
void Filters::unlink_from_client(Index index) {
  const Filter& filter = filters_[index];
  if (filter.heap_index != kNone) {
    if (filter.newer != kNone && filters_[filter.newer].heap_index == kNone) {
      heap_put(filter.heap_index, filter.newer);
    } else {
      heap_erase(filter.heap_index);
    }
  }
  if (filter.older != kNone) filters_[filter.older].newer = filter.newer;
  if (filter.newer != kNone) {
    filters_[filter.newer].older = filter.older;
  } else {
    newest_[filter.client] = filter.older;
  }
}

void Filters::unlink_from_agent(Index index) {
  const Filter& filter = filters_[index];
  Agent& agent = agents_[filter.agent];
  if (!agent.crowded) {
    Index* link = &agent.first;
    while (*link != index) link = &filters_[*link].next;
    *link = filter.next;
    --agent.listed;
    return;
  }
  unlink_from_crowd(filter, agent);
}

[[gnu::noinline]] void Filters::unlink_from_crowd(const Filter& filter, Agent& agent) {
  std::vector<Member>& members = crowds_[agent.first].members;
  members[filter.next] = members.back();
  filters_[members[filter.next].filter].next = filter.next;
  members.pop_back();
  if (members.size() < kCrowdMin) {
    crowd_to_list(agent);
  } else if (members.capacity() > kShrinkFactor * members.size()) {
    members.shrink_to_fit();
  }
}

// Moves the agent's filters from its linked list into a new Crowd.
void Filters::list_to_crowd(Agent& agent) {
  Crowd crowd;
  crowd.members.reserve(agent.listed + 1);
  for (Index i = agent.first; i != kNone;) {
    const Index next = filters_[i].next;
    filters_[i].next = static_cast<Index>(crowd.members.size());
    join(crowd, {filters_[i].client, i});
    i = next;
  }
  agent = {.first = crowds_.make(std::move(crowd)), .crowded = true};
}

// Moves the agent's filters from its Crowd back into a linked list.
void Filters::crowd_to_list(Agent& agent) {
  const Index slot = agent.first;
  agent = {};
  for (const Member& member : crowds_[slot].members) {
    filters_[member.filter].next = std::exchange(agent.first, member.filter);
    ++agent.listed;
  }
  crowds_.release(slot);
}

void Filters::join(Crowd& crowd, const Member& member) {
  make_room(crowd.members, crowd.members.size() + 1);
  crowd.members.push_back(member);
}

void Filters::drop_client(ClientSlot client) {
  if (client >= newest_.size()) return;
  for (Index i = std::exchange(newest_[client], kNone); i != kNone;) {
    const Filter& filter = filters_[i];
    const Index older = filter.older;
    if (filter.heap_index != kNone) heap_erase(filter.heap_index);
    const Agent& agent = agents_[filter.agent];
    if (agent.crowded) crowds_[agent.first].refusing.clear(client);
    unlink_from_agent(i);
    release(i);
    i = older;
  }
}

void Filters::drop_agent(AgentSlot agent) {
  while (any(agent)) {
    const Agent& record = agents_[agent];
    remove(record.crowded ? crowds_[record.first].members.back().filter : record.first);
  }
}

void Filters::recheck_client(ClientSlot client) {
  if (client >= newest_.size()) return;
  for (Index i = newest_[client]; i != kNone; i = filters_[i].older) forget(filters_[i].agent);
}

bool Filters::refuses(ClientSlot client, AgentSlot agent, const Resources& offer) const {
  return any_filter(agent, [&](ClientSlot other, Index filter) {
    return other == client && refusals_[filters_[filter].refused].contains(offer);
  });
}

bool Filters::any_of(ClientSlot client, AgentSlot agent) const {
  return any_filter(agent, [&](ClientSlot other, Index) { return other == client; });
}

void Filters::heap_push(Index index) {
  const auto turn = static_cast<Index>(heap_.size());
  heap_.push_back(index);
  heap_put(turn, index);
  sift_up(turn);
}

void Filters::heap_erase(Index turn) {
  const Index last = heap_.back();
  heap_.pop_back();
  if (turn == heap_.size()) return;
  heap_put(turn, last);
  sift_up(turn);
  sift_down(filters_[last].heap_index);
}

void Filters::sift_up(Index turn) {
  const Index index = heap_[turn];
  while (turn > 0 && ends_[index] < ends_[heap_[(turn - 1) / 2]]) {
    heap_put(turn, heap_[(turn - 1) / 2]);
    turn = (turn - 1) / 2;
  }
  heap_put(turn, index);
}

void Filters::sift_down(Index turn) {
  const Index index = heap_[turn];
  while (true) {
    std::size_t child = 2 * std::size_t{turn} + 1;
    if (child >= heap_.size()) break;
    if (child + 1 < heap_.size() && ends_[heap_[child + 1]] < ends_[heap_[child]]) ++child;
    if (!(ends_[heap_[child]] < ends_[index])) break;
    heap_put(turn, heap_[child]);
    turn = static_cast<Index>(child);
  }
  heap_put(turn, index);
}

}  // namespace meseta
