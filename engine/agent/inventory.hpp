// Inventory is what an agent has, and whether one more task can use a part of it.
//
// Operations change reservations and volumes, never amounts. A task of a framework that was shut
// down may still be ending while the master already gives away what it holds, perhaps reserved for
// another role by then. So there are two questions:
//
//     has    does the agent have the reservations and volumes that the task names, and are the
//            volumes not in use?
//     fits   is as much as the task needs not in use, whatever it is reserved for?
//
// Shared resources are in use, but never allocated.
#pragma once

#include <string_view>

#include "engine/event/task_state.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// Why a task cannot be launched. Without a reason nothing is wrong.
struct LaunchError {
  StatusReason reason = StatusReason::None;
  std::string_view why;
};
using Hindrance [[deprecated("use LaunchError")]] = LaunchError;

class Inventory {
 public:
  [[nodiscard]] bool has(const Resources& named) const;
  [[nodiscard]] bool fits(const Resources& needed) const;
  [[nodiscard]] LaunchError launch_error(const Resources& needed) const;

  // What a task used under an earlier total is released as it was allocated.
  void allocate(const Resources& needed);
  void release(const Resources& needed);

  void set_total(const Resources& total);
  // Sets the revocable part of the total, to no less than is in use. False: it stays as it is.
  [[nodiscard]] bool lend(const Resources& revocable);
  [[nodiscard]] const Resources& total() const { return total_; }
  // What no task uses, without reservations and volumes; and all that is shared.
  [[nodiscard]] Resources free() const;

  [[deprecated("use fits")]] bool room(const Resources& needed) const { return fits(needed); }
  [[deprecated("use launch_error")]] LaunchError hindrance(const Resources& needed) const {
    return launch_error(needed);
  }
  [[deprecated("use allocate")]] void take(const Resources& needed) { allocate(needed); }
  [[deprecated("use release")]] void give_back(const Resources& needed) { release(needed); }

 private:
  Resources total_;
  Resources space_;      // The total, without reservations, volumes and what is shared.
  Resources allocated_;  // What tasks use, without the same.
  Resources volumes_;    // The volumes in use, with their reservations.
};

// The total of an agent that is given `given` after a restart and had `before`: it keeps
// reservations and volumes as far as it still has the resources they are made of. Volumes come
// first.
[[nodiscard]] Resources carried_over(const Resources& given, const Resources& before);

}  // namespace meseta
