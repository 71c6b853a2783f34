// Turns records which clients were offered a part of an agent in the current allocation interval.
// Such a record is called a turn.
//
// If `max_offer` or a quota reduces an offer, the client is not offered the rest of the agent
// before the next multiple of the allocation interval, unless more becomes free than the offer
// left. A client that was offered all free resources needs no turn, because a filter covers the
// resources that it gives back (filters.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/allocator/fair_order.hpp"
#include "engine/allocator/filters.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class Turns {
 public:
  // If the current turns have expired by `now`, removes them all, and sets `end` as the expiry time
  // of new turns. `end` is the next multiple of the allocation interval.
  void see(Time now, Time end);
  [[nodiscard]] Time end() const { return end_; }

  void add(ClientSlot client, AgentSlot agent, const Resources& left);
  void drop_client(ClientSlot client);
  void drop_agent(AgentSlot agent);

  [[nodiscard]] bool any(AgentSlot agent) const {
    return agent < agents_.size() && !agents_[agent].empty();
  }
  // Returns the time at which the client may be offered the agent again. Returns no value if the
  // client need not wait, because it has no turn on the agent or because `free` has more than the
  // client's last offer left.
  [[nodiscard]] std::optional<Time> next(ClientSlot client, AgentSlot agent,
                                         const Resources& free) const;
  // Calls `visit(client)` for each client that must wait before it is offered the agent again: the
  // client has a turn on the agent, and `free` has no more than the client's last offer left.
  template <class Visit>
  void for_each(AgentSlot agent, const Resources& free, Visit&& visit) const {
    if (!any(agent)) return;
    for (const Turn& turn : agents_[agent]) {
      if (turn.left.contains(free)) visit(turn.client);
    }
  }

 private:
  struct Turn {
    ClientSlot client;
    Resources left;
  };

  std::vector<std::vector<Turn>> agents_;
  // The agents that have turns. The list may also contain agents whose turns were removed.
  std::vector<AgentSlot> used_;
  Time end_;
};

}  // namespace meseta
