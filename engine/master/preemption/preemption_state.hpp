// Preemption is the data with which a leader ends tasks to make room. It exists only if that is on.
//
//     rounds         when to decide, and what follows   claim          what a shape may take
//     room_search    the best agent for one copy        victim_choice  the victims on one agent
//     agent_room     what a copy lacks on one agent     agent_victims  the tasks that may end there
//     occupancy      follows the tasks                  held_over      after a failover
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

// The search for a shape that waits. It goes through the index of occupants, a part at a time.
struct Attempt {
  Ref<DemandShape> shape;
  std::uint64_t round = 0;   // The latest one in which it waited.
  std::uint64_t served = 0;  // The latest one in which it was searched for.

  struct Pass {
    Time begun;
    std::uint64_t events = 0;              // Preemption::events at that time.
    std::optional<Occupants::Entry> next;  // Absent before the first part.
    Bits seen;                             // The agents without room.
    PreemptionObstacle obstacle = PreemptionObstacle::NoLowerPriority;
    Text name;             // See ShapeOutlook.
    Time wake = kTimeMax;  // When an obstacle ends without an event.
  };
  std::optional<Pass> pass;    // The one under way.
  std::optional<Pass> failed;  // The latest one, if it has found nothing.
  Time retry;                  // No other one begins before.
};

// The time without preemption for a client that has not used its room.
struct Penalty {
  Duration span;
  Time until;
};

// A demand for which an earlier master has made room on an agent.
struct HeldOver {
  FrameworkId framework;
  Text role;
  Time until;
  std::vector<Text> shapes = {};  // For each victim.
  bool back = false;              // The framework has subscribed.
};

struct Preemption {
  struct OfFramework {
    std::map<Text, AwayGroup> groups;
    std::map<Text, Penalty> penalties;  // By role.
  };

  Occupants occupants;
  Lookup<std::uint64_t, Ref<PreemptionCause>> causes;  // By slot, until the task is removed.
  std::map<Slot, OfFramework> frameworks;
  std::map<std::tuple<FrameworkId, Text, Text>, Attempt> attempts;  // With role and shape.
  std::map<AgentId, std::vector<HeldOver>> held_over;
  Time elected;
  Time unconfirmed_away_end = kTimeMax;  // See AwayGroup.

  std::uint64_t events = 0;       // Rounds count only if they change something.
  std::uint64_t events_seen = 0;  // By the latest round.
  std::uint64_t rounds = 0;
  bool in_round = false;
  Time next_round;       // None is earlier.
  Time wake = kTimeMax;  // One is due then, even without an event.
  Time armed = kTimeMax;
};

}  // namespace meseta::master
