// Maintenance is the table of frameworks that use agents with planned maintenance.
//
// For each such agent, the table lists the frameworks that use the agent, and when each framework
// can get an inverse offer. An entry goes through these states:
//
//     uses something --> due --asked--> asked --answered--> refusing --refusal ends--> due
//                         ^               |
//                         +--taken back---+   if the agent or the framework is deactivated
//
// Entries are sorted by the time at which they are due, so entries that are due later add no work
// to a run. An agent without planned maintenance takes one bit.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/filters.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class Maintenance {
 public:
  using FrameworkSlot = std::uint32_t;
  struct Pair {
    AgentSlot agent;
    FrameworkSlot framework;
    friend auto operator<=>(const Pair&, const Pair&) = default;
  };

  // See AllocatorOptions for `batch`.
  explicit Maintenance(std::optional<Duration> batch) : batch_(batch) {}

  // Records that maintenance is planned for the agent. If maintenance was already planned for the
  // agent, call drop_agent() first.
  void plan(AgentSlot agent) { planned_.set(agent); }
  [[nodiscard]] bool planned(AgentSlot agent) const { return planned_.test(agent); }

  void drop_agent(AgentSlot agent);
  void drop_framework(FrameworkSlot framework);

  // Records that the framework has started to use `resources` on the agent. plan() must have been
  // called for the agent.
  void add_use(Pair pair, const Resources& resources);
  // Records that the framework has stopped using `resources` on the agent. If the framework then
  // uses nothing there, it gets no further inverse offer. An unanswered inverse offer and a refusal
  // stay recorded.
  void end_use(Pair pair, const Resources& resources);

  // Returns the earliest time for which new inverse offers should be scheduled, which is one batch
  // duration after the latest inverse offers.
  [[nodiscard]] Time soon() const { return next_batch_; }

  // Schedules an inverse offer for the pair at the time `from`, or at the end of the framework's
  // refusal if that is later. Does nothing if an earlier inverse offer is still unanswered, if the
  // framework uses nothing on the agent, or if an inverse offer is already scheduled for an earlier
  // time.
  void ask(Pair pair, Time from);
  // Cancels the scheduled inverse offer for the pair. The next call of ask() can schedule another.
  void call_off(Pair pair);

  [[nodiscard]] bool asked(Pair pair) const;
  // Records that the inverse offer for the pair has been answered or withdrawn, so that it is not
  // outstanding any more.
  void take_back(Pair pair);
  // Records that the framework wants no inverse offer for the agent before the time `until`.
  void refuse(Pair pair, Time until);
  void drop_refusal(Pair pair);

  // Returns the time at which the next inverse offer is due, or no value if none is scheduled.
  [[nodiscard]] std::optional<Time> next() const;
  // Appends to `pairs` each pair whose inverse offer is due by `now`, and marks these pairs as
  // asked.
  void take(Time now, std::vector<Pair>& pairs);

  [[nodiscard]] std::vector<Pair> of_agent(AgentSlot agent) const;
  [[nodiscard]] std::vector<Pair> of_framework(FrameworkSlot framework) const;

 private:
  struct Entry {
    Resources used;
    bool asked = false;
    // The time before which the framework wants no inverse offer. It is in the past if the
    // framework is not refusing.
    Time refuses_until;
    // The time of the scheduled inverse offer, which is also stored in `due_`. No value if none is
    // scheduled.
    std::optional<Time> due;
  };
  void set_due(Pair pair, Entry& entry, std::optional<Time> due);
  void erase(Pair pair);

  std::optional<Duration> batch_;
  Time next_batch_;
  Bits planned_;
  std::map<Pair, Entry> entries_;
  // The keys of `entries_`, sorted by framework first.
  std::set<std::pair<FrameworkSlot, AgentSlot>> by_framework_;
  std::set<std::pair<Time, Pair>> due_;
};

}  // namespace meseta
