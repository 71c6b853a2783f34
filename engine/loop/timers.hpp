// Timers is the table of the alarms of all nodes, one for each (node, kind, owner).
//
// Postponing an alarm only updates its due time. The alarm's old entry stays in the event queue.
// When that entry is popped too early, the alarm is queued again for its real time. Disarming also
// only updates the due time. So an alarm that is postponed a thousand times needs only one or two
// queue entries, and a component never gets a stale alarm.
//
//     arm(10)  -> queued at 10            due = 10
//     arm(15)  -> nothing                 due = 15
//     pop 10   -> early: queued at 15     (not an event, gets no number)
//     pop 15   -> the alarm fires         due = none
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct TimerKey {
  NodeId node;
  std::uint32_t kind = 0;
  std::uint64_t owner = 0;

  friend bool operator==(const TimerKey&, const TimerKey&) = default;
};

class Timers {
 public:
  using Slot = std::uint32_t;

  // An entry that the caller must add to the event queue for an alarm. arm() returns no such entry
  // if the queue already has one for the alarm that is early enough.
  struct Queue {
    Slot slot;
    std::uint32_t generation;
    Time at;
  };

  std::optional<Queue> arm(const TimerKey& key, Time at);
  void disarm(const TimerKey& key);

  // The result of pop(), which says what to do after an alarm's entry was popped from the event
  // queue.
  struct Popped {
    bool fires = false;  // True if the alarm `key` is due and must fire.
    TimerKey key;        // The alarm that fires. Set only if `fires` is true.
    // If the entry was popped before the alarm is due, the new entry that the caller must queue.
    std::optional<Queue> again;
  };
  Popped pop(Slot slot, std::uint32_t generation, Time at);

  struct Armed {
    TimerKey key;
    Time due;
  };
  // Returns the armed alarms of a node, in no particular order.
  [[nodiscard]] std::vector<Armed> armed(NodeId node) const;

  // Removes all alarms of a node that has been removed from the loop.
  void drop(NodeId node);

  // Returns the number of armed alarms.
  [[nodiscard]] std::size_t armed() const { return armed_; }

 private:
  static constexpr Slot kNone = UINT32_MAX;

  struct KeyHash {
    using is_avalanching = void;
    std::size_t operator()(const TimerKey& key) const {
      return LookupHash::mix(key.owner * 0x9e3779b97f4a7c15U +
                             ((std::uint64_t{key.node.value} << 32U) | key.kind));
    }
  };
  struct Timer {
    TimerKey key;
    // The time at which the alarm must fire, or kTimeMax if the alarm is not armed.
    Time due = kTimeMax;
    // The time of the alarm's current queue entry, or kTimeMax if it has none.
    Time queued = kTimeMax;
    // Increases each time an entry is queued for this slot. A queue entry with another generation
    // is stale.
    std::uint32_t generation = 0;
    Slot next = kNone;  // The next timer in the doubly linked list of the node's timers.
    Slot previous = kNone;
  };

  Slot make(const TimerKey& key);
  void retire(Slot slot);
  Queue requeue(Slot slot, Time at);

  std::vector<Timer> timers_;
  std::vector<Slot> free_;
  std::vector<Slot> first_of_node_;
  Lookup<TimerKey, Slot, KeyHash> slots_;
  std::size_t armed_ = 0;
};

}  // namespace meseta
