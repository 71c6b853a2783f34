// Outages measures the periods in which the instances of services did not run.
//
//     instance 0   |....####################....########|     . does not run
//     instance 1   |..###########.......################|     # runs on an agent
//                   ^start        |------- recovery ---|
//                                 |longest|
//
// Each instance is expected to run from the start of its service until the end of the run. If two
// tasks of one instance run at the same time, as can happen after a partition, the instance counts
// once.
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
  // Adds a service that is expected to run from `start`. Services are numbered from 0 in the order
  // of the calls.
  void add_service(std::uint32_t instances, Time start);
  [[nodiscard]] std::size_t services() const { return services_.size(); }
  [[nodiscard]] std::uint32_t instances(std::size_t service) const {
    return static_cast<std::uint32_t>(services_[service].instances.size());
  }

  // up() records that a task of the instance has started to run, and down() records that a running
  // task has ended. The times may be slightly out of order, because a task can start later than it
  // was launched.
  void up(std::size_t service, std::uint32_t instance, Time now);
  void down(std::size_t service, std::uint32_t instance, Time now);

  // Returns the outage figures of the service from its start until `end`. `end` must not be earlier
  // than the last call of up() or down().
  [[nodiscard]] Outage of(std::size_t service, Time end) const;
  // Returns the total time until `now` in which instances of the service did not run, summed over
  // all instances, in nanoseconds.
  [[nodiscard]] Int128 missing(std::size_t service, Time now) const;

 private:
  struct Instance {
    Time since;               // The start of the current outage. Valid only while `tasks` is 0.
    std::uint32_t tasks = 0;  // The number of running tasks of this instance.
  };
  struct Service {
    Time start;
    std::vector<Instance> instances;
    std::uint32_t missing = 0;  // The number of instances without a running task.
    Time missing_since;         // The time at which `missing` last rose above 0.
    Time last_recovered;        // The latest time at which an instance's outage ended.
    Int128 ended_total_ns = 0;  // The total length of all outages that have ended, in nanoseconds.
    Int128 start_sum_ns = 0;  // The sum of the start times of all ongoing outages, in nanoseconds.
    Duration longest;
    Duration recovery;
  };

  std::vector<Service> services_;
};

// Headcount measures outages of instances that have no identity. It knows only how many instances
// run and how many are wanted at each time. Extra tasks at one time do not compensate for an outage
// at another time.
class Headcount {
 public:
  struct Figures {
    Outage outage;
    // The number of wanted instances at the end. `running` also refers to the end.
    std::uint64_t wanted = 0;
    std::uint64_t running = 0;
    // The lowest number of running instances since all wanted instances first ran.
    std::uint64_t fewest = 0;
    std::uint64_t most = 0;
  };

  // Records that `instances` instances are wanted from the time `from` on. The calls of
  // set_wanted(), up() and down() need not be ordered by time.
  void set_wanted(Time from, std::uint32_t instances) {
    steps_.push_back({.at = from, .wanted = instances});
  }
  void up(Time at) { steps_.push_back({.at = at, .running = 1}); }
  void down(Time at) { steps_.push_back({.at = at, .running = -1}); }

  // Returns the figures for the period from the earliest recorded time until `end`.
  [[nodiscard]] Figures figures_until(Time end) const;

 private:
  struct Step {
    Time at;
    std::int64_t running = 0;  // The change in the number of running instances.
    // The new number of wanted instances, or negative if it does not change.
    std::int64_t wanted = -1;
  };

  std::vector<Step> steps_;
};

// Combines the outage figures of two services. Totals are added, and `longest` and `recovery` take
// the larger value.
[[nodiscard]] Outage operator+(const Outage& one, const Outage& other);

}  // namespace meseta
