// A Journal is what has happened to a service lately: how its instances have ended, and its events.
//
// No decision depends on it. So hosts store it apart from the state, where earlier releases ignore
// it, and one that cannot be read is begun again. All times are by the wall clock.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "services/visit_all.hpp"

namespace meseta::services {

// An end that the scheduler has not asked for.
struct InstanceEnd {
  std::string task;
  std::uint64_t first = 0;  // See RestartCount.
  Time at;
  std::string hostname;
  std::string cause;      // Such as `killed for memory at 512 MB`.
  bool failed = false;    // Only an instance of a job can end otherwise.
  std::uint32_t run = 0;  // Of a job.
  std::uint32_t index = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.first, self.at, self.hostname, self.cause, self.failed, self.run,
              self.index);
  }
};

// The instances that have replaced each other after such ends.
struct RestartCount {
  std::uint64_t first = 0;   // The launch number of the first,
  std::uint64_t latest = 0;  // and that of the present one. 0: it is not launched yet.
  std::uint32_t index = 0;
  std::uint32_t restarts = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.first, self.latest, self.index, self.restarts);
  }
};

// Launches of a job: `count` numbers in a row from `launch`, for the indexes from `index`.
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
  std::string kind;  // change, update, check, move, data, run or missed.
  std::string text;
  std::string author;
  Time first;  // It has happened `times` times from `first` to `at`.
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

  // The oldest first, in all four.
  std::vector<InstanceEnd> ends;
  std::vector<ServiceEvent> events;
  std::vector<RestartCount> counts;
  std::vector<LaunchSpan> spans;
  // Since the service has been known:
  std::uint64_t restarts = 0;  // For a job: failed instances.
  std::uint64_t memory_kills = 0;
  Time succeeded;  // Of a job: the end of its latest successful run. 0: none.

  std::string outcome;  // Of the latest update or run that has an event.

  // Null: that instance has replaced none that has ended unasked.
  [[nodiscard]] const RestartCount* count_of(std::uint64_t launch) const;
  // How the latest instance after `first` has ended, and how often others have within the hour
  // before `now`. 0 stands for all instances. Empty: none has failed.
  [[nodiscard]] std::string last_end(std::uint64_t first, Time now) const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.ends, self.events, self.counts, self.spans, self.restarts, self.memory_kills,
              self.succeeded, self.outcome);
  }
};

}  // namespace meseta::services
