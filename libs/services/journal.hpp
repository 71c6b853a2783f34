// A Journal is the recent history of a service: how its instances have ended, and its events.
//
// No decision of the scheduler depends on the journal. So hosts store it separately from the state,
// in a place that earlier releases ignore, and replace an unreadable journal with an empty journal.
// All times are wall-clock times.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "services/visit_all.hpp"

namespace meseta::services {

// An InstanceEnd records that an instance has ended although the scheduler did not stop it.
struct InstanceEnd {
  std::string task;
  // The launch number of the first instance in this chain of restarts. It equals
  // RestartCount::first.
  std::uint64_t first = 0;
  Time at;
  std::string hostname;
  std::string cause;      // Why the instance ended, such as `killed for memory at 512 MB`.
  bool failed = false;    // True if the instance failed, and false if it finished successfully.
  std::uint32_t run = 0;  // For a job: the number of the run that the instance belonged to.
  std::uint32_t index = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.first, self.at, self.hostname, self.cause, self.failed, self.run,
              self.index);
  }
};

// A RestartCount describes a chain of instances, each of which replaced an instance that had
// failed.
struct RestartCount {
  std::uint64_t first = 0;  // The launch number of the first instance in the chain.
  // The launch number of the current instance in the chain, or 0 if that instance has not been
  // launched yet.
  std::uint64_t latest = 0;
  std::uint32_t index = 0;
  std::uint32_t restarts = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.first, self.latest, self.index, self.restarts);
  }
};

// A LaunchSpan records `count` consecutive launches of a job. Their launch numbers start at
// `launch`, and their indexes start at `index`.
struct LaunchSpan {
  std::uint32_t run = 0;
  std::uint32_t index = 0;
  std::uint64_t launch = 0;
  std::uint32_t count = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.run, self.index, self.launch, self.count);
  }
};

struct ServiceEvent {
  std::string kind;  // One of `change`, `update`, `check`, `move`, `data`, `run` and `missed`.
  std::string text;
  std::string author;
  // The time of the first occurrence. The event has happened `times` times between `first` and
  // `at`.
  Time first;
  Time at;
  std::uint32_t times = 1;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.text, self.author, self.first, self.at, self.times);
  }
};

struct Journal {
  static constexpr std::size_t kEndsMax = 50;
  static constexpr std::size_t kEventsMax = 30;
  static constexpr std::size_t kCountsMax = 1'000;
  static constexpr std::size_t kSpansMax = 1'000;
  static constexpr std::size_t kTextSizeMax = 400;

  // Each of the following four lists has its oldest entry first.
  std::vector<InstanceEnd> ends;
  std::vector<ServiceEvent> events;
  std::vector<RestartCount> counts;
  std::vector<LaunchSpan> spans;
  // The number of failed instances since the service or job was first deployed.
  std::uint64_t restarts = 0;
  // The number of instances that were killed at their memory limit since the service or job was
  // first deployed.
  std::uint64_t memory_kills = 0;
  // For a job: the time at which its latest successful run ended, or 0 if no run has succeeded.
  Time succeeded;

  // A text that identifies the latest outcome of an update or a run. It keeps the same outcome from
  // being recorded as an event twice.
  std::string outcome;

  // Returns the restart count of the instance with this launch number, or null if that instance did
  // not replace a failed instance.
  [[nodiscard]] const RestartCount* count_of(std::uint64_t launch) const;
  // Describes the latest failure in the chain of restarts that began with the launch number
  // `first`, and how often the same failure occurred in the hour before `now`. If `first` is 0, all
  // instances are considered. Returns an empty string if no instance has failed.
  [[nodiscard]] std::string last_end(std::uint64_t first, Time now) const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.ends, self.events, self.counts, self.spans, self.restarts, self.memory_kills,
              self.succeeded, self.outcome);
  }
};

}  // namespace meseta::services
