// DemandSearch finds an agent on which a client can be offered copies of a shape.
//
// A shape fits on an agent if the client is not excluded from the agent, the agent meets the
// shape's constraints, and one copy fits into the free resources that the client can use. Quotas
// and the maximum offer size limit the number of copies. An offer is withheld if the client was
// recently offered a part of the agent (turns.hpp), or has a filter with at least the offer's
// amounts. For that comparison only the number of ports and GPU cards matters, because the specific
// ports and cards differ from one offer to the next.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/allocator/state.hpp"

namespace meseta {

// Returns the hostname that the shape requires, if this is the shape's only constraint. Otherwise
// returns null.
[[nodiscard]] const Text* only_hostname_of(const DemandShape& shape);

class AllocatorBooks::DemandSearch {
 public:
  struct Offer {
    AgentSlot agent = kNoSlot;
    Resources resources;
    // The number of copies of the shape in the offer. 0 if no copy fits or the limits allow none.
    std::uint32_t copies = 0;
    bool capped = false;  // True if the maximum offer size reduced the number of copies.
  };

  DemandSearch(State& state, ClientSlot client);

  // Returns the next offer for a shape that needs more copies. If there is no such offer, marks the
  // shape as stuck and returns no value.
  [[nodiscard]] std::optional<Offer> next(ShapeEntry& shape);
  // Returns true if next() would find an offer for at least one of the client's shapes. Waiting
  // periods after partial offers (turns.hpp) are ignored.
  [[nodiscard]] bool fits_somewhere();
  // Returns true if a copy of the shape fits on some agent and is within the client's limits.
  // Filters and waiting periods after partial offers (turns.hpp) are ignored.
  [[nodiscard]] bool has_room_within_limits(const ShapeEntry& shape);

  // Returns true if a copy of the shape fits on the agent. Quota limits and other limits are
  // ignored.
  [[nodiscard]] bool has_room(AgentSlot agent, const ShapeEntry& shape);
  // Returns the offer that the client would get for the shape on this agent. Filters and waiting
  // periods after partial offers (turns.hpp) are ignored.
  [[nodiscard]] Offer on(AgentSlot agent, const ShapeEntry& shape);
  // Returns the time until which the client's filters reject the offer, or no value if no filter
  // rejects the offer at the time `at` or later.
  [[nodiscard]] std::optional<Time> refused_until(const Offer& offer, Time at) const;

 private:
  void update_index();
  [[nodiscard]] const Resources* usable(AgentSlot slot, const ShapeEntry& shape);
  [[nodiscard]] Offer cut_offer(AgentSlot agent, const ShapeEntry& shape, std::uint32_t copies_max);
  [[nodiscard]] bool is_offerable(const Offer& offer);
  [[nodiscard]] bool may_be_offerable(AgentSlot agent, const ShapeEntry& shape);
  template <class Take>
  void search_agents(const ShapeEntry& shape, Take&& take);
  template <class Take>
  void search(const ShapeEntry& shape, Take&& take);
  [[nodiscard]] std::optional<Offer> find_agents(ShapeEntry& shape);
  [[nodiscard]] std::optional<Offer> next_listed(ShapeEntry& shape);
  // These functions are used only if a module's policy ranks agents.
  [[nodiscard]] Rank rank_for(const ShapeEntry& shape, AgentSlot agent, const Resources& free);
  void add_ranked(RankedAgents& ranked, const ShapeEntry& shape, AgentSlot agent, bool granted);
  [[nodiscard]] std::optional<Offer> first_ranked(RankedAgents& ranked, const ShapeEntry& shape);
  [[nodiscard]] std::optional<Offer> best_ranked(ShapeEntry& shape);

  State& state_;
  ClientSlot client_;
  ClientDemand& demand_;
  // The largest amounts that the client may be offered. No value if there are no quotas, team
  // limits or maximum offer size.
  std::optional<Limits> limits_;
  bool spread_;
  bool with_turns_ = true;
  // The number of agents that the latest search examined and rejected.
  std::uint32_t rejected_ = 0;
  // True if a limit, a filter or a recent partial offer has prevented an offer that might otherwise
  // have been possible.
  bool held_back_ = false;
  bool with_filters_ = true;
};

}  // namespace meseta
