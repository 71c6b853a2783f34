// Outages is when the instances of services did not run.
//
//     instance 0   |....####################....########|     . does not run
//     instance 1   |..###########.......################|     # runs on an agent
//                   ^start        |------- recovery ---|
//                                 |longest|
//
// An instance should run from the start of its service to the end of the run. While two of its
// tasks run, as after a partition, it counts once.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"
#include "model/results/summary.hpp"
#include "model/results/wide.hpp"

namespace meseta {

class Outages {
 public:
  // The first service is number 0, the next one number 1 and so on.
  void add_service(std::uint32_t instances, Time start);
  [[nodiscard]] std::size_t services() const { return services_.size(); }
  [[nodiscard]] std::uint32_t instances(std::size_t service) const {
    return static_cast<std::uint32_t>(services_[service].instances.size());
  }

  // A task of the instance runs, or one that ran has ended. Times may be a little out of order, as
  // a task can start later than it was launched.
  void up(std::size_t service, std::uint32_t instance, Time now);
  void down(std::size_t service, std::uint32_t instance, Time now);

  // From the start to `end`, which is not before the last change.
  [[nodiscard]] Outage of(std::size_t service, Time end) const;
  // Sum of the times without an instance, in nanoseconds.
  [[nodiscard]] Int128 missing(std::size_t service, Time now) const;

 private:
  struct Instance {
    Time since;               // Start of its outage, while no task runs.
    std::uint32_t tasks = 0;  // Tasks that run.
  };
  struct Service {
    Time start;
    std::vector<Instance> instances;
    std::uint32_t missing = 0;  // Instances without a task.
    Time missing_since;         // When the first of them ended.
    Time back;                  // The latest start of a task.
    Int128 ended = 0;           // Sum of the outages that have ended, in nanoseconds.
    Int128 began = 0;           // Sum of the starts of the others.
    Duration longest;
    Duration recovery;
  };

  std::vector<Service> services_;
};

// Headcount follows instances that have no identity: it knows only how many run, and how many are
// wanted. Surplus tasks do not make up for an outage at another time.
class Headcount {
 public:
  struct Course {
    Outage outage;
    std::uint64_t wanted = 0;  // At the end, like `running`.
    std::uint64_t running = 0;
    std::uint64_t fewest = 0;  // After all have run for the first time.
    std::uint64_t most = 0;
  };

  // The times of these calls can be in any order.
  void want(Time from, std::uint32_t instances) {
    steps_.push_back({.at = from, .wanted = instances});
  }
  void up(Time at) { steps_.push_back({.at = at, .running = 1}); }
  void down(Time at) { steps_.push_back({.at = at, .running = -1}); }

  // Returns the figures from the first call until `end`.
  [[nodiscard]] Course until(Time end) const;

 private:
  struct Step {
    Time at;
    std::int64_t running = 0;  // What is added to the number.
    std::int64_t wanted = -1;  // The number from now on. Negative: as before.
  };

  std::vector<Step> steps_;
};

// Several services together.
[[nodiscard]] Outage operator+(const Outage& one, const Outage& other);

}  // namespace meseta
