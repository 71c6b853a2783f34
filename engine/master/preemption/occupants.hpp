// Occupants is the table of the tasks that use resources, in the form that preemption reads.
//
// The tasks of an agent lie side by side. The index has an entry for each priority and role on each
// agent. It begins with the lowest priority and its youngest tasks, which lose the least work.
//
//     Staying --killed--> Leaving --its deadline--> Overdue
//
// Only a staying task can be a victim. The room of a leaving one counts as good as free.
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

  Slot task = kNoSlot;    // Or a job part, see record_of().
  Priority priority = 0;  // The effective one.
  Text role;
  Time launched;
  Time deadline;       // Unless it is staying.
  Quantities amounts;  // Its ordinary resources, and those of an executor that leaves with it.
  Standing standing = Standing::Staying;
  bool plain = true;     // It has no other scalars, and no built-in executor, group or AwayLimit.
  bool present = false;  // It counts as running in the group of its AwayLimit.
};

class Occupants {
 public:
  struct Entry {
    Priority priority = 0;
    Duration age;  // Of the youngest task at the instant 0, so it is negative.
    Slot agent = kNoSlot;
    Text role;

    friend bool operator<(const Entry& a, const Entry& b) {
      return std::tie(a.priority, a.age, a.agent, a.role) <
             std::tie(b.priority, b.age, b.agent, b.role);
    }
  };

  void add(Slot agent, Occupant occupant);
  // The task must be here, in these two. To change a task, take it out and add it.
  Occupant take(Slot agent, Slot task);
  [[nodiscard]] const Occupant& of(Slot agent, Slot task) const;
  void expire(Time now);

  [[nodiscard]] std::span<const Occupant> on(Slot agent) const;
  [[nodiscard]] const std::set<Entry>& index() const { return index_; }  // Of staying tasks.
  [[nodiscard]] const RoleSums& leaving() const { return leaving_; }
  [[nodiscard]] const RoleSums& overdue() const { return overdue_; }
  [[nodiscard]] const std::map<Slot, std::uint32_t>& leaving_by_agent() const { return by_agent_; }
  [[nodiscard]] Time next_deadline() const;
  [[nodiscard]] Time last_deadline() const;

 private:
  // That of the staying tasks with this one's priority and role.
  [[nodiscard]] std::optional<Entry> entry_like(Slot agent, const Occupant& occupant) const;

  std::vector<std::vector<Occupant>> agents_;
  std::set<Entry> index_;
  RoleSums overdue_;
  // Of the leaving tasks.
  RoleSums leaving_;
  std::map<Slot, std::uint32_t> by_agent_;            // Their number.
  std::set<std::tuple<Time, Slot, Slot>> deadlines_;  // With agent and task.
};

}  // namespace meseta::master
