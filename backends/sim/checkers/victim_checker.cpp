#include "backends/sim/checkers/victim_checker.hpp"

#include <algorithm>
#include <iterator>
#include <string>

namespace meseta {

void VictimChecker::check_priority(const Victim& victim, Time now) const {
  const auto& [task, key] = victim;
  const std::string ended = "task " + task.name.str() + " was preempted for " + key.str();
  const auto wanted = ledger().shapes().find(key);
  if (wanted == ledger().shapes().end())
    return report_violation(now, "in vain: " + ended + ", which nobody has asked for");
  if (wanted->second.redefined && !ledger().is_unthrottled(key.framework)) return;
  if (!ledger().within_limits(key, false))
    report_violation(now, "in vain: " + ended + ", which would exceed a limit");
  const Priority own = ledger().priority(task.framework, ledger().role_of(task),
                                         ledger().live_task(task)->info->priority);
  const Priority other = ledger().priority(key.framework, key.role, wanted->second.shape->priority);
  if (own < other) return;
  // If resources that the master holds for preemptions fill the guarantee of the nearest lender, an
  // ancestor role can still take back its own loans. So all lenders above the nearest are tried.
  if (const QuotaConfig* const nearest = ledger().lender(key, false)) {
    for (const QuotaConfig* const lender : ledger().quotas_over(nearest->role)) {
      if (lender->lend && ledger().borrows(task, *lender)) return;
    }
  }
  report_violation(now, "priority: " + ended + ", but has priority " + std::to_string(own) +
                            " compared with the demand's " + std::to_string(other) +
                            ", and uses no loan that the demand could take back");
}

void VictimChecker::check_guarantee(const QuotaConfig& quota, Time now) const {
  const Quantities guarantee = guarantee_in(quota);
  Quantities taken;
  // The victims' resources that stay within the role, because they go to its own demands.
  Quantities kept;
  bool loans = true;
  std::string name;
  for (const auto& [task, key] : ledger().changes().victims) {
    if (!is_within_role(ledger().role_of(task), quota.role)) continue;
    const bool own = is_within_role(key.role, quota.role);
    (own ? kept : taken) += ledger().live_task(task)->info->resources->ordinary();
    if (own) continue;
    name = task.name.str();
    loans = loans && ledger().shapes().contains(key) && ledger().lender(key, false) != nullptr;
  }
  if (taken.min(guarantee).empty()) return;
  const Quantities after = ledger().use(quota.role).staying + kept;
  const Quantities before = after + taken;
  // A role that borrows one resource is not protected by its guarantee of another resource, if it
  // was already below that guarantee.
  const bool owes = loans && !(before - guarantee).min(guarantee).empty();
  for (const auto& [resource, amount] : quota.guarantees) {
    if (taken.get(resource) == Quantity{} || after.get(resource) >= amount) continue;
    if (owes && before.get(resource) < amount) continue;
    return report_violation(now, "guarantee: task " + name + " was preempted, which leaves role " +
                                     quota.role.str() + " with '" + to_string(after) +
                                     "' of its guarantee " + to_string(guarantee));
  }
}

bool VictimChecker::update_group(FrameworkId framework, const Text& name, Group& group) const {
  const auto& tasks = ledger().leader().tasks();
  std::set<Text> started;
  bool any = false;
  for (auto at = tasks.lower_bound({framework, {}});
       at != tasks.end() && at->first.framework == framework; ++at) {
    const auto& [id, task] = *at;
    if (is_terminal(task.latest) || !task.info->away || task.info->away->group != name) continue;
    any = true;
    if (task.latest != TaskState::Running) continue;
    started.insert(id.name);
    if (group.away > 0 && !group.started.contains(id.name)) --group.away;
  }
  group.started = std::move(started);
  return any;
}

void VictimChecker::check_away_limit(const TaskId& victim, Time now) {
  const Ref<AwayLimit>& limit = ledger().live_task(victim)->info->away;
  if (!limit) return;
  Group& group = groups_[{victim.framework, limit->group}];
  update_group(victim.framework, limit->group, group);
  if (++group.away <= limit->away_max) return;
  report_violation(
      now, "away: task " + victim.name.str() + " was preempted, so " + std::to_string(group.away) +
               " tasks in its group are down, but the limit is " + std::to_string(limit->away_max));
}

void VictimChecker::check_event(const Handled& what, Time now) {
  const PreemptionBooks::Changes& changes = ledger().changes();
  const Body& body = what.event.body;
  for (auto at = groups_.begin(); at != groups_.end();) {
    const auto& [framework, name] = at->first;
    const bool changed = changes.elected || body.is<Stored>() || body.is<RegisterAgent>() ||
                         (body.is<Update>() && body.as<Update>().status.framework == framework);
    const bool over =
        changed && (!update_group(framework, name, at->second) || at->second.away == 0);
    at = over ? groups_.erase(at) : std::next(at);
  }
  if (changes.victims.empty()) return;
  for (const Victim& victim : changes.victims) {
    check_priority(victim, now);
    check_away_limit(victim.task, now);
  }
  for (const auto& [role, quota] : ledger().quotas()) check_guarantee(quota, now);
}

}  // namespace meseta
