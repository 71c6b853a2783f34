// Turns is the table of clients that were offered a part of an agent in the present interval.
//
// If `max_offer` or a quota limits an offer, the client is not offered the rest of the agent before
// the next instant of the grid, unless more is free then than the client left. A client that was
// offered everything needs no turn, as there is a filter for the resources it gives back
// (filters.hpp).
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
  // All turns end at `end`, the next instant of the grid.
  void see(Time now, Time end);
  [[nodiscard]] Time end() const { return end_; }

  void add(ClientSlot client, AgentSlot agent, const Resources& left);
  void drop_client(ClientSlot client);
  void drop_agent(AgentSlot agent);

  [[nodiscard]] bool any(AgentSlot agent) const {
    return agent < agents_.size() && !agents_[agent].empty();
  }
  // The end of the client's turn, if it has one and no more than the rest it left is free.
  [[nodiscard]] std::optional<Time> next(ClientSlot client, AgentSlot agent,
                                         const Resources& free) const;
  // Calls `visit(client)` for the clients that have a turn, with the same condition.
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
  std::vector<AgentSlot> used_;  // The agents with turns, and perhaps others.
  Time end_;
};

}  // namespace meseta
