// PolicyCount counts the tasks of a framework with a custom policy, and reports them to the Census.
//
// Meseta's built-in policies count their own tasks. For other policies, this class observes the
// messages of the scheduler driver. A task counts as submitted at the ACCEPT call that launches it,
// because any earlier waiting time is unknown.
#pragma once

#include <cstdint>
#include <map>
#include <span>

#include "engine/event/event.hpp"
#include "engine/event/outbox.hpp"
#include "model/workload/census.hpp"

namespace meseta {

class PolicyCount {
 public:
  // `framework` is the framework's index in `census`. The census must outlive this object.
  PolicyCount(std::uint32_t framework, Census& census) : framework_(framework), census_(census) {}

  // Updates the counts after the driver has handled `event`. `wants` holds the actions that the
  // driver requested in response.
  void handled(const Event& event, Time now, std::span<const Want> wants);

 private:
  struct Task {
    Time since;
    bool running = false;
  };

  void update(const StatusUpdate& status, Time now);
  void end(std::map<Text, Task>::iterator task, TaskState state, Time now);

  std::uint32_t framework_;
  Census& census_;
  std::map<Text, Task> tasks_;  // The tasks that were launched and have not ended, by name.
};

}  // namespace meseta
