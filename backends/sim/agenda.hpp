// Agenda is the queue of the future actions of the simulated world itself, such as ending a task.
//
// An entry is something that no component notices until it is reported: a session breaks, a task
// ends, a sync completes. The entries are kept outside the loop's queue because most of them can be
// cancelled. Each entry carries a `mark`, which works as a version number. To cancel an entry, its
// owner changes the mark that it expects, and ignores the entry when it is due with the old mark.
// An entry has 32 bytes and no closure. An entry is not an event: it has no event number and is not
// part of the digest.
//
// Entries run before the loop's events of the same instant, so a fault at 10 s affects all events
// at 10 s. Entries of the same instant run in the order in which they were added.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/event.hpp"
#include "engine/loop/event_queue.hpp"

namespace meseta {

class Agenda {
 public:
  // A Doer is a part of the simulated world, such as the network, that adds entries to the agenda
  // and is called when they are due.
  class Doer {
   public:
    Doer() = default;
    Doer(const Doer&) = delete;
    Doer& operator=(const Doer&) = delete;

    // Called when an entry of this doer is due. `what` and `mark` are the values that were passed
    // to add().
    virtual void due(std::uint64_t what, std::uint32_t mark, Time now) = 0;

    // The number of steps in which prefetch() loads the memory that due() will read. The steps work
    // as in Component::prefetch().
    static constexpr std::size_t kPrefetchSteps = 3 + Component::kPrefetchSteps;
    virtual void prefetch(std::uint64_t /*what*/, int /*step*/) const {}

   protected:
    ~Doer() = default;
  };
  using DoerId = std::uint32_t;

  DoerId enroll(Doer& doer);

  // Schedules a call of the doer's due() at the time `at`. If `at` is in the past, the entry runs
  // as soon as possible.
  void add(DoerId doer, Time at, std::uint64_t what, std::uint32_t mark = 0);

  [[nodiscard]] Time next() const { return queue_.next(); }

  void watch_queue(QueueWatch* watch) { queue_.watch(watch); }

  // Removes the earliest entry and runs it. The agenda must not be empty.
  void step();

 private:
  std::vector<Doer*> doers_;
  EventQueue queue_;
  std::uint64_t added_ = 0;
  // The time of the entry that ran last. No new entry is scheduled before this time.
  Time earliest_{INT64_MIN};
};

}  // namespace meseta
