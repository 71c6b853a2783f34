// Inventory tracks an agent's total and allocated resources, and decides whether another task fits.
//
// Operations change reservations and volumes, but never amounts. A task of a framework that was
// shut down may still be terminating while the master already offers its resources again, and these
// may by then be reserved for another role. So a launch needs two separate checks:
//
//     has    Does the agent have the reservations and volumes that the task names, and are the
//            volumes not in use?
//     fits   Are the amounts that the task needs free, regardless of reservations?
//
// Tasks can use shared resources, but these never count as allocated.
#pragma once

#include <string_view>

#include "engine/event/task_state.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// The reason why a task cannot be launched. If `reason` is None, the task can be launched.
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

  // allocate() marks resources as used, and release() frees them. Pass release() the same resources
  // as allocate(), even if the total has changed in between.
  void allocate(const Resources& needed);
  void release(const Resources& needed);

  void set_total(const Resources& total);
  // Sets the revocable part of the total to `revocable`, but never to less than tasks currently
  // use. Returns true if the total has changed.
  [[nodiscard]] bool lend(const Resources& revocable);
  [[nodiscard]] const Resources& total() const { return total_; }
  // Returns the resources that no task uses, with reservations and volumes stripped, plus all
  // shared resources.
  [[nodiscard]] Resources free() const;

  [[deprecated("use fits")]] bool room(const Resources& needed) const { return fits(needed); }
  [[deprecated("use launch_error")]] LaunchError hindrance(const Resources& needed) const {
    return launch_error(needed);
  }
  [[deprecated("use allocate")]] void take(const Resources& needed) { allocate(needed); }
  [[deprecated("use release")]] void give_back(const Resources& needed) { release(needed); }

 private:
  Resources total_;
  // The total without shared resources, and with reservations and volumes stripped.
  Resources capacity_;
  // The resources that tasks use, without shared resources, and with reservations and volumes
  // stripped.
  Resources allocated_;
  // The non-shared persistent volumes that are in use, with their reservations.
  Resources volumes_;
};

// Returns an agent's total after a restart. `given` is the newly configured resources, and `before`
// is the total before the restart. The reservations and volumes of `before` are kept as far as
// `given` still has resources for them. Volumes take precedence over reservations.
[[nodiscard]] Resources carried_over(const Resources& given, const Resources& before);

}  // namespace meseta
