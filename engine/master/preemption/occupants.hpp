// Occupants is the table of all tasks that use resources, organized for the search for victims.
//
// The tasks of an agent are stored contiguously. The index has one entry for each combination of
// agent, priority and role. It is sorted by lowest priority first and then by youngest task,
// because young tasks lose the least work. A task goes through these states:
//
//     Staying --killed--> Leaving --its deadline--> Overdue
//
// Only a staying task can become a victim. The resources of a leaving task count as if they were
// already free.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <vector>

#include "engine/allocator/role_sums.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/priority.hpp"

namespace meseta::master {

struct Occupant {
  enum class Standing : std::uint8_t { Staying, Leaving, Overdue };

  Slot task = kNoSlot;  // The slot of the task or of the job part (see record_of()).
  // The task's effective priority, after the defaults and bounds of its role are applied.
  Priority priority = 0;
  Text role;
  Time launched;
  // The time at which a leaving task becomes overdue. It is unused while the task is staying.
  Time deadline;
  // The task's unreserved, non-revocable scalars, plus those of a built-in executor that ends with
  // it.
  Quantities amounts;
  Standing standing = Standing::Staying;
  // True if `amounts` covers all the task's scalars, and the task has no built-in executor, task
  // group or AwayLimit.
  bool plain = true;
  bool present = false;  // True if the task is counted as running in its AwayLimit group.
};

class Occupants {
 public:
  struct Entry {
    Priority priority = 0;
    // Time 0 minus the launch time of the youngest task. It is negative, and younger tasks sort
    // first.
    Duration age;
    Slot agent = kNoSlot;
    Text role;

    friend bool operator<(const Entry& a, const Entry& b) {
      return std::tie(a.priority, a.age, a.agent, a.role) <
             std::tie(b.priority, b.age, b.agent, b.role);
    }
  };

  void add(Slot agent, Occupant occupant);
  // take() removes and returns a task's entry, and of() only returns it. The task must be in the
  // table. To change an entry, take() it and add() it again.
  Occupant take(Slot agent, Slot task);
  [[nodiscard]] const Occupant& of(Slot agent, Slot task) const;
  void expire(Time now);

  [[nodiscard]] std::span<const Occupant> on(Slot agent) const;
  // Returns the index of the tasks that are not being killed, best victims first.
  [[nodiscard]] const std::set<Entry>& index() const { return index_; }
  [[nodiscard]] const RoleSums& leaving() const { return leaving_; }
  [[nodiscard]] const RoleSums& overdue() const { return overdue_; }
  [[nodiscard]] const std::map<Slot, std::uint32_t>& leaving_by_agent() const { return by_agent_; }
  [[nodiscard]] Time next_deadline() const;
  [[nodiscard]] Time last_deadline() const;

 private:
  // Returns the index entry for the agent's staying tasks that have the priority and role of
  // `occupant`, or nullopt if there are no such tasks.
  [[nodiscard]] std::optional<Entry> entry_like(Slot agent, const Occupant& occupant) const;

  std::vector<std::vector<Occupant>> agents_;
  std::set<Entry> index_;
  RoleSums overdue_;
  // The resources of the leaving tasks, per role.
  RoleSums leaving_;
  std::map<Slot, std::uint32_t> by_agent_;  // The number of leaving tasks on each agent.
  // The deadline, agent and slot of each leaving task, earliest deadline first.
  std::set<std::tuple<Time, Slot, Slot>> deadlines_;
};

}  // namespace meseta::master
