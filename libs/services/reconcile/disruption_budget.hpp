// A DisruptionBudget says whether an instance of a service may stop now.
//
// Updates, scaling, drains and moves of data share one budget, which the reconciler computes anew
// for each pass over the instances. It has three rules:
//
//  1. A healthy instance stops only if `at_least` other instances are reliable.
//  2. A healthy instance stops only while fewer slots are down than the `update` settings allow. A
//     slot is down if it has no reliable instance. This rule does not apply to an overdue drain.
//  3. Instances that were once proven healthy are stopped for failed health checks one at a time.
#pragma once

#include <cstdint>

#include "services/state.hpp"

namespace meseta::services {

class DisruptionBudget {
 public:
  // Returns the budget of a service whose instances can run on any agent.
  [[nodiscard]] static DisruptionBudget of_replicas(const Service& service);
  // Returns the budget of a service whose instances belong to slots. `down` is the number of slots
  // that have no reliable instance.
  [[nodiscard]] static DisruptionBudget of_slots(const Service& service, std::int64_t down);

  // Returns true if stopping this instance would leave fewer than `at_least` reliable instances.
  [[nodiscard]] bool violates_at_least(const Instance& instance) const;
  // Returns true if so many other slots are already down that the `update` settings allow no
  // further stop. The health of this instance is not considered.
  [[nodiscard]] bool is_used_up_for(const Instance& instance) const;

  // Charges the budget for stopping an instance that fills a slot, so that one more slot counts as
  // down.
  void spend(const Instance& instance);
  // Charges the budget for stopping a surplus instance, which has no slot.
  void spend_surplus(const Instance& instance);
  // Reserves budget for an instance that will stop as soon as its agent has pulled the images of
  // the next version.
  void reserve(const Instance& instance);

 private:
  DisruptionBudget(const Service& service, bool has_slots);

  [[nodiscard]] std::int64_t down_without(const Instance& instance) const;

  const Service& service_;
  bool has_slots_;
  std::int64_t reliable_;
  // The number of slots that have no reliable instance. It is negative while a service has more
  // reliable replicas than it needs.
  std::int64_t down_ = 0;
  std::int64_t down_max_ = 0;
};

// Returns true if an unhealthy instance of the service may be stopped now, and records that stop.
// Health checks often fail together, because of something that all instances depend on. So each
// such stop waits until the previously stopped instance has been replaced, but for at most
// `update.timeout`.
[[nodiscard]] bool try_health_stop(Service& service, Time now);
// Returns the next time at which the result of try_health_stop() can change merely because time
// has passed.
[[nodiscard]] Time next_health_stop(const Service& service, Time now);

}  // namespace meseta::services
