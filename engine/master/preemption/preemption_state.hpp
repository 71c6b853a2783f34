// Preemption holds the state with which a leader kills tasks to free resources for demands. It
// exists only if preemption is enabled. The logic is in these files:
//
//     rounds         when to run, and what follows      claim          what a shape may take
//     room_search    the best agent for one copy        victim_choice  the cheapest set of victims
//     agent_room     what a copy lacks on one agent     agent_victims  the candidates on one agent
//     occupancy      keeps the occupants up to date     held_over      recovery after a failover
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/master/preemption/away_group.hpp"
#include "engine/master/preemption/occupants.hpp"
#include "engine/master/preemption_outlook.hpp"

namespace meseta::master {

// The state of the search for victims for one waiting shape. A search, or pass, scans the index of
// occupants, and can be spread over several rounds.
struct Attempt {
  Ref<DemandShape> shape;
  std::uint64_t round = 0;   // The latest round in which the shape was waiting.
  std::uint64_t served = 0;  // The latest round in which a search was made for the shape.

  struct Pass {
    Time begun;
    std::uint64_t events = 0;  // The value of Preemption::events when the pass began.
    // The index entry at which the pass continues, or nullopt if it starts from the beginning.
    std::optional<Occupants::Entry> next;
    Bits seen;  // The agents that this pass has examined without finding enough resources.
    PreemptionWaitReason wait_reason = PreemptionWaitReason::NoLowerPriority;
    Text name;  // The role or group to which `wait_reason` refers, if any.
    // The earliest time at which a wait reason expires on its own, without any event.
    Time wake = kTimeMax;
  };
  std::optional<Pass> pass;    // The pass that is in progress, if any.
  std::optional<Pass> failed;  // The most recent pass, if it found nothing.
  Time retry;  // After a failed pass, the earliest time at which the next pass may begin.
};

// A period during which nothing is preempted for a framework's role, because the framework did not
// use the resources that were freed for it.
struct Penalty {
  Duration span;
  Time until;
};

// A demand for which an earlier master has preempted tasks on an agent.
struct HeldOver {
  FrameworkId framework;
  Text role;
  Time until;
  // For each victim, the name of the shape for which it was preempted.
  std::vector<Text> shapes = {};
  bool resubscribed = false;  // True if the framework has resubscribed with this leader.
};

struct Preemption {
  struct FrameworkState {
    std::map<Text, AwayGroup> groups;
    std::map<Text, Penalty> penalties;  // The framework's penalties for unused resources, by role.
  };

  Occupants occupants;
  // Why each victim was preempted, by task slot. An entry stays until the task is removed.
  Lookup<std::uint64_t, Ref<PreemptionCause>> causes;
  std::map<Slot, FrameworkState> frameworks;
  // The search state of each waiting shape, by framework, role and shape name.
  std::map<std::tuple<FrameworkId, Text, Text>, Attempt> attempts;
  std::map<AgentId, std::vector<HeldOver>> held_over;
  Time elected;
  // The time at which the away counts taken over from earlier masters are discarded (see
  // AwayGroup).
  Time unconfirmed_away_end = kTimeMax;

  // The number of events that the master has handled. A round of preemption counts only if it
  // changed something.
  std::uint64_t events = 0;
  std::uint64_t events_seen = 0;  // The value of `events` that the latest round has seen.
  std::uint64_t rounds = 0;
  bool in_round = false;
  Time next_round;       // The earliest time at which the next round may run.
  Time wake = kTimeMax;  // The time at which a round is due even if no event happens.
  Time armed = kTimeMax;
};

}  // namespace meseta::master
