#include "backends/sim/checkers/victim_checker.hpp"

#include <algorithm>
#include <iterator>
#include <string>

namespace meseta {

void VictimChecker::check_priority(const Victim& victim, Time now) const {
  const auto& [task, key] = victim;
  const std::string ended = "task " + task.name.str() + " was ended for " + key.str();
  const auto wanted = books().shapes().find(key);
  if (wanted == books().shapes().end())
    return broken(now, "in vain: " + ended + ", which nobody has asked for");
  if (wanted->second.redefined && !books().certain(key.framework)) return;
  if (!books().within_limits(key, false))
    broken(now, "in vain: " + ended + ", which is beyond a limit");
  const Priority own =
      books().priority(task.framework, books().role_of(task), books().live(task)->info->priority);
  const Priority other = books().priority(key.framework, key.role, wanted->second.shape->priority);
  if (own < other) return;
  // If resources that the master holds for preemptions fill the guarantee of the nearest lender, an
  // ancestor role can still take back its own loans. So all lenders above the nearest are tried.
  if (const QuotaConfig* const nearest = books().lender(key, false)) {
    for (const QuotaConfig* const lender : books().over(nearest->role)) {
      if (lender->lend && books().borrows(task, *lender)) return;
    }
  }
  broken(now, "priority: " + ended + ", but has the priority " + std::to_string(own) + " against " +
                  std::to_string(other) + ", and uses no loan that the demand could take back");
}

void VictimChecker::check_guarantee(const QuotaConfig& quota, Time now) const {
  const Quantities guarantee = guarantee_in(quota);
  Quantities taken;
  // The victims' resources that stay within the role, because they go to its own demands.
  Quantities kept;
  bool loans = true;
  std::string name;
  for (const auto& [task, key] : books().news().victims) {
    if (!counts_for(books().role_of(task), quota.role)) continue;
    const bool own = counts_for(key.role, quota.role);
    (own ? kept : taken) += books().live(task)->info->resources->ordinary();
    if (own) continue;
    name = task.name.str();
    loans = loans && books().shapes().contains(key) && books().lender(key, false) != nullptr;
  }
  if (taken.min(guarantee).empty()) return;
  const Quantities after = books().use(quota.role).staying + kept;
  const Quantities before = after + taken;
  // A role that borrows one resource is not protected by its guarantee of another resource, if it
  // was already below that guarantee.
  const bool owes = loans && !(before - guarantee).min(guarantee).empty();
  for (const auto& [resource, amount] : quota.guarantees) {
    if (taken.get(resource) == Quantity{} || after.get(resource) >= amount) continue;
    if (owes && before.get(resource) < amount) continue;
    return broken(now, "guarantee: task " + name + " was ended, which leaves role " +
                           quota.role.str() + " with '" + to_string(after) + "' of its guarantee " +
                           to_string(guarantee));
  }
}

bool VictimChecker::follow(FrameworkId framework, const Text& name, Group& group) const {
  const auto& tasks = books().leader().tasks();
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
  const Ref<AwayLimit>& limit = books().live(victim)->info->away;
  if (!limit) return;
  Group& group = groups_[{victim.framework, limit->group}];
  follow(victim.framework, limit->group, group);
  if (++group.away <= limit->away_max) return;
  broken(now, "away: task " + victim.name.str() + " was ended, so " + std::to_string(group.away) +
                  " of its group are away, but the limit is " + std::to_string(limit->away_max));
}

void VictimChecker::judge(const Handled& what, Time now) {
  const PreemptionBooks::News& news = books().news();
  const Body& body = what.event.body;
  for (auto at = groups_.begin(); at != groups_.end();) {
    const auto& [framework, name] = at->first;
    const bool changed = news.elected || body.is<Stored>() || body.is<RegisterAgent>() ||
                         (body.is<Update>() && body.as<Update>().status.framework == framework);
    const bool over = changed && (!follow(framework, name, at->second) || at->second.away == 0);
    at = over ? groups_.erase(at) : std::next(at);
  }
  if (news.victims.empty()) return;
  for (const Victim& victim : news.victims) {
    check_priority(victim, now);
    check_away_limit(victim.task, now);
  }
  for (const auto& [role, quota] : books().quotas()) check_guarantee(quota, now);
}

}  // namespace meseta
