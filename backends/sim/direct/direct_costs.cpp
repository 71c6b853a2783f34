#include "backends/sim/direct/direct_costs.hpp"

#include <algorithm>

namespace meseta {

void DirectCosts::begin(const ScenarioComponents& cast, Time start) {
  for (std::uint32_t i = 0; costs_.used() && i < cast.count(Boot::Role::Scheduler); ++i) {
    const Duration interval = cast.spec(i).reconciliation_interval;
    if (interval == Duration{}) continue;
    // The frameworks of one scenario entry have consecutive indices, so comparing with the last
    // round is enough to group them.
    if (rounds_.empty() || rounds_.back().interval != interval) {
      rounds_.push_back({interval, start + interval, {}});
    }
    rounds_.back().frameworks.push_back(i);
    due_ = std::min(due_, rounds_.back().next);
  }
}

void DirectCosts::reconcile(NodeId master, Time now) {
  due_ = kTimeMax;
  for (Round& round : rounds_) {
    if (round.next <= now) {
      std::int64_t calls = 0;
      std::int64_t tasks = 0;
      for (const std::uint32_t framework : round.frameworks) {
        calls += agents_.tasks_of(framework) > 0 ? 1 : 0;
        tasks += agents_.tasks_of(framework);
      }
      const std::int64_t times = (now - round.next).ns / round.interval.ns + 1;
      const Duration all = costs_.spend_on(kind_of<Reconcile>, calls * times) +
                           costs_.spend_on(kind_of<UpdateForward>, tasks * times);
      round.next = round.next + round.interval * times;
      // Only the most recent of these reconciliations can still be keeping the master busy.
      costs_.occupy(master, all / times, round.next - round.interval);
    }
    due_ = std::min(due_, round.next);
  }
}

Time DirectCosts::charge_call(NodeId master, const Body& message, std::uint32_t unrecorded,
                              Time now) {
  if (!costs_.used()) return now;
  const Time done = costs_.serve(master, message, now);
  if (message.is<Reconcile>() && message.as<Reconcile>().tasks.empty()) {
    charge_send(master, kind_of<UpdateForward>, unrecorded, now);
  }
  return done;
}

std::optional<Time> DirectCosts::queue_updates(NodeId master, TaskState state, std::int64_t tasks,
                                               Time now) {
  const Time done = costs_.serve_updates(master, state, tasks, now);
  if (unread_ == 0 && done - now <= kNegligibleWait) return std::nullopt;
  ++unread_;
  return done;
}

Duration DirectCosts::charge_send(NodeId master, const Body& message, Time now) {
  if (!costs_.used()) return {};
  const Duration cost = costs_.send(message);
  costs_.occupy(master, cost, now);
  return cost;
}

}  // namespace meseta
