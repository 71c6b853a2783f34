// Allotments is the room that frameworks use without tasks, see
// engine/event/allotment_messages.hpp.
//
// For the allocator it is used, like that of tasks. It is in no registry, so it ends with the
// leadership, and preemption cannot free it.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/allotment_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

struct Allotments {
  struct Holding {
    Slot framework;
    std::uint16_t role;
    Resources resources;  // Not empty.
  };
  struct OnAgent {
    std::vector<Holding> holdings;
    Slot bundle = kNoSlot;  // During a call: where its offers are.
  };
  std::vector<OnAgent> agents;  // By slot.
};

void on(State& m, const Allot& call, Slot framework, const Turn& turn);
void on(State& m, const EndAllotment& call, Slot framework, const Turn& turn);

// Returns the frameworks that had room on the agent.
std::vector<Slot> end_allotments_on_agent(State& m, Slot agent, Time now);
void end_allotments_of_framework(State& m, Slot framework, Time now);

}  // namespace meseta::master
