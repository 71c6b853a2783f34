// A DisruptionBudget says whether an instance of a service may stop now.
//
// Updates, scaling, drains and moves of data share one budget, which the reconciler computes for
// each walk through the instances. It has three rules:
//
//  1. A healthy instance stops only if `at_least` other instances are reliable.
//  2. A healthy instance stops only while fewer slots than the update's terms allow are down. A
//     slot is down if it has no reliable instance. This rule ends when a drain is overdue.
//  3. Instances that have served are stopped for their health one at a time.
#pragma once

#include <cstdint>

#include "services/state.hpp"

namespace meseta::services {

class DisruptionBudget {
 public:
  // Returns the budget of a service whose instances can run on any agent.
  [[nodiscard]] static DisruptionBudget of_replicas(const Service& service);
  // Returns the budget of a service with slots, of which `down` have no reliable instance.
  [[nodiscard]] static DisruptionBudget of_slots(const Service& service, std::int64_t down);

  // Returns true if rule 1 forbids the stop of this instance.
  [[nodiscard]] bool violates_at_least(const Instance& instance) const;
  // Returns true if rule 2 allows no further slot to go down, whatever this instance's health is.
  [[nodiscard]] bool is_used_up_for(const Instance& instance) const;

  // Counts the stop of an instance that has filled a slot.
  void spend(const Instance& instance);
  // Counts the stop of an instance that has no slot.
  void spend_surplus(const Instance& instance);
  // Keeps the budget for an instance that stops as soon as its agent has the next images.
  void reserve(const Instance& instance);

 private:
  DisruptionBudget(const Service& service, bool has_slots);

  [[nodiscard]] std::int64_t down_without(const Instance& instance) const;

  const Service& service_;
  bool has_slots_;
  std::int64_t reliable_;
  std::int64_t down_ = 0;  // It is negative while a service has more replicas than it wants.
  std::int64_t down_max_ = 0;
};

// Returns true if rule 3 allows a stop now, and counts that stop. Checks often fail together,
// because of something that all instances need. So each such stop waits until the instance before
// it is replaced, but at most for `update.timeout`.
[[nodiscard]] bool take_health_turn(Service& service, Time now);
// Returns when the answer of take_health_turn() can change without an event.
[[nodiscard]] Time next_health_turn(const Service& service, Time now);

}  // namespace meseta::services
