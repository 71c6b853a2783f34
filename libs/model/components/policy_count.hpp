// PolicyCount is the census entry of a framework with a custom policy.
//
// Policies that come with Meseta count their tasks themselves. For others this reads the messages
// of their driver. A task counts from the ACCEPT call that launches it, as earlier waiting times
// are unknown.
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
  // `framework`: its index in the census, which must outlive this.
  PolicyCount(std::uint32_t framework, Census& census) : framework_(framework), census_(census) {}

  // The driver has handled the event, and these are its wants.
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
  std::map<Text, Task> tasks_;  // Launched, and not ended.
};

}  // namespace meseta
