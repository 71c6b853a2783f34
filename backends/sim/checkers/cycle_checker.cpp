#include "backends/sim/checkers/cycle_checker.hpp"

#include <algorithm>
#include <string>

namespace meseta {

namespace {

constexpr std::uint32_t kCycleTurns = 6;

}  // namespace

void CycleChecker::check_event(const Handled& what, Time now) {
  const PreemptionBooks::Changes& changes = ledger().changes();
  if (changes.elected) launches_.clear();
  if (changes.quotas || changes.registered.valid()) pairs_.clear();
  for (const auto& [task, key] : changes.launched) launches_[task] = {key, now};
  if (what.event.body.is<Update>()) {
    const StatusUpdate& status = what.event.body.as<Update>().status;
    const auto launch = launches_.find({status.framework, status.task});
    if (launch != launches_.end() && is_terminal(status.latest_state)) {
      const ShapeKey key = launches_.extract(launch).mapped().key;
      std::erase_if(pairs_, [&](const auto& one) {
        return one.first.first == key || one.first.second == key;
      });
    }
  }
  for (const auto& [task, key] : changes.victims) {
    const auto launch = launches_.extract(task);
    if (launch.empty()) continue;
    const ShapeKey& loser = launch.mapped().key;
    Turns& turns = pairs_[std::minmax(key, loser)];
    if (turns.count > 0 && (turns.loser != key || launch.mapped().at <= turns.latest)) continue;
    turns = {turns.count + 1, loser, now};
    if (turns.count != kCycleTurns) continue;
    report_violation(now, "cycle: " + key.str() + " and " + loser.str() +
                              " have preempted each other " + std::to_string(kCycleTurns) +
                              " times in turn");
  }
}

}  // namespace meseta
