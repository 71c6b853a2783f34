#include "backends/sim/checkers/loan_checker.hpp"

#include <algorithm>
#include <string>

#include "engine/master/options.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta {

namespace {

constexpr Duration kLoanCheckInterval = seconds(2);
constexpr Duration kLoanSlack = seconds(30);
constexpr Duration kUnusedOfferDelayMax = minutes(1);

}  // namespace

LoanChecker::LoanChecker(const PreemptionBooks& books, const Scenario& scenario, Time start)
    : PreemptionRule(books) {
  for (const FaultSpec& fault : scenario.faults) {
    const bool ends = fault.heal || fault_kind(fault.kind).heals == FaultKind::Heals::AtOnce;
    const Time healed = start + fault.at + fault.heal.value_or(Duration{});
    faults_.emplace_back(start + fault.at, ends ? healed + kUnusedOfferDelayMax : kTimeMax);
  }
}

bool LoanChecker::is_calm(Time from, Time to) const {
  if (from < recovered_ || (!offering_ && from < elected_ + MasterOptions().quota_recovery_timeout))
    return false;
  return std::ranges::none_of(
      faults_, [&](const auto& span) { return span.first <= to && from < span.second; });
}

// Returns true if resource amounts alone decide where the shape fits, so that no constraint, port,
// GPU or other restriction matters.
bool LoanChecker::is_plain_shape(const ShapeKey& key) const {
  const DemandShape& shape = *ledger().shapes().at(key).shape;
  const Ref<FrameworkInfo> info = ledger().leader().info(key.framework);
  return shape.resources.simple() && shape.resources.gpus() == Quantity{} && shape.ports == 0 &&
         shape.constraints.empty() && info->constraints.empty() &&
         ledger().policy().max_offer.empty() &&
         (info->capabilities.region_aware || ledger().policy().domain.empty());
}

// Returns the resources of a set of tasks on the agent that borrow from `lender` and can all be
// preempted together.
Quantities LoanChecker::returnable(AgentId agent, const QuotaConfig& lender,
                                   const ShapeKey& key) const {
  Quantities sum;
  std::map<Text, Quantities> taken;
  std::map<FrameworkId, std::uint32_t> away = victims_;
  for (const auto& [id, task] : ledger().leader().tasks()) {
    if (task.agent != agent || task.latest != TaskState::Running || task.info->group) continue;
    if (ledger().leaving().contains(id) || !ledger().borrows(id, lender)) continue;
    if (task.info->away && ++away[id.framework] > task.info->away->away_max) continue;
    const Quantities amounts = task.info->resources->ordinary();
    bool spare = true;
    for (const QuotaConfig* const quota : ledger().quotas_over(ledger().role_of(id))) {
      if (quota->guarantees.empty() || is_within_role(key.role, quota->role)) continue;
      const Quantities left = ledger().use(quota->role).staying - (taken[quota->role] += amounts);
      spare = spare && left.contains(guarantee_in(*quota));
    }
    if (spare) sum += amounts;
  }
  return sum;
}

bool LoanChecker::fits(AgentId agent, const QuotaConfig& lender, const ShapeKey& key) const {
  if (!ledger().offerable(agent)) return false;
  const Resources& total = ledger().leader().agents().at(agent).total;
  if (total.gpus() > Quantity{} &&
      !ledger().leader().info(key.framework)->capabilities.gpu_resources)
    return false;
  Quantities free = total.ordinary();
  Quantities returning;
  for (const auto& [id, task] : ledger().leader().tasks()) {
    if (task.agent != agent || is_terminal(task.latest)) continue;
    free -= task.info->resources->ordinary();
    const auto leaving = ledger().leaving().find(id);
    if (leaving == ledger().leaving().end()) continue;
    // Give up if a task is being killed for another reason, because the free resources may then be
    // held for another demand. Also give up if a fault may still be slowing the kill.
    if (leaving->second.key != key || !is_calm(leaving->second.since, checked_)) return false;
    returning += task.info->resources->ordinary();
  }
  Quantities offered;
  for (const auto& [id, copies] : ledger().offers()) {
    if (copies.agent == agent) offered += ledger().leader().offers().at(id).resources.ordinary();
  }
  const Quantities copy = ledger().shapes().at(key).shape->resources.ordinary();
  if (!(free - offered).contains(copy) && (copy - free).min(guarantee_in(lender)).empty())
    return false;
  free -= offered;
  for (const auto& [role, quota] : ledger().quotas()) {
    if (!quota.guarantees.empty() && (!quota.lend || has_lending_blocker(role)))
      free -= guarantee_in(quota) - ledger().use(role).all();
  }
  return (free + returning + returnable(agent, lender, key)).contains(copy);
}

void LoanChecker::look(const Sight& sight) {
  if (sight.leader && sight.leader->node == ledger().leader().leader()) check_waits(sight.now);
}

void LoanChecker::check_waits(Time now) {
  const std::map<ShapeKey, Wait> before = std::exchange(waits_, {});
  if (!is_calm(std::exchange(checked_, now), now)) return;
  const PreemptionOptions& options = ledger().policy().preemption;
  for (const auto& [key, wanted] : ledger().shapes()) {
    if (ledger().waiting(key) == 0 || now < delayed_[key.framework] || !is_plain_shape(key))
      continue;
    const QuotaConfig* const lender = ledger().lender(key, true);
    if (lender == nullptr || !ledger().within_limits(key, true)) continue;
    for (const auto& [agent, about] : ledger().leader().agents()) {
      if (!fits(agent, *lender, key)) continue;
      const Wait wait = before.contains(key) ? before.at(key) : Wait{now, lender->role};
      if (now - wait.since <= std::min(grace_, options.grace_max) + options.hold + kLoanSlack) {
        waits_[key] = wait;
      } else {
        report_violation(now, "loan: " + key.str() + " has waited for " +
                                  std::to_string((now - wait.since) / seconds(1)) +
                                  " s, but would fit on agent " + to_string(agent) + " if role " +
                                  lender->role.str() + " took back its loans");
      }
      break;
    }
  }
}

bool LoanChecker::has_lending_blocker(const Text& role) const {
  for (const auto& [framework, info] : ledger().leader().frameworks()) {
    for (const Text& own : info->roles) {
      if (!is_within_role(own, role) || !ledger().wants_offers(framework, own)) continue;
      bool demands = false;
      for (const auto& [key, wanted] : ledger().shapes())
        demands = demands || (wanted.listed && key.framework == framework && key.role == own);
      if (!demands) return true;
    }
  }
  return false;
}

void LoanChecker::check_kept(const QuotaConfig& lender, Time now) const {
  // The resources that this event has offered to roles that have no guarantee of their own.
  Quantities offered;
  std::size_t left = ledger().changes().offered.size();
  for (auto at = ledger().offers().rbegin(); left > 0 && at != ledger().offers().rend();
       ++at, --left) {
    const ShapeKey& key = at->second.key;
    const auto guarantees = [](const QuotaConfig* quota) { return !quota->guarantees.empty(); };
    if (key.shape.empty() && std::ranges::none_of(ledger().quotas_over(key.role), guarantees))
      offered += ledger().leader().offers().at(at->first).resources.ordinary();
  }
  if (offered.empty() || !has_lending_blocker(lender.role)) return;
  Quantities unused = guarantee_in(lender) - ledger().use(lender.role).all();
  // The master may hold resources for each waiting copy of the lender's shapes, so these do not
  // count as unused.
  for (const auto& [key, wanted] : ledger().shapes()) {
    if (!is_within_role(key.role, lender.role)) continue;
    if (!ledger().is_unthrottled(key.framework)) return;
    for (std::uint32_t i = ledger().waiting(key); i > 0; --i)
      unused -= wanted.shape->resources.ordinary();
  }
  Quantities free;
  for (const auto& [id, agent] : ledger().leader().agents()) free += agent.total.ordinary();
  for (const auto& [id, offer] : ledger().leader().offers()) free -= offer.resources.ordinary();
  for (const auto& [id, task] : ledger().leader().tasks()) {
    if (!is_terminal(task.latest)) free -= task.info->resources->ordinary();
  }
  if (const Quantities lent = (unused - free).min(offered); !lent.empty()) {
    report_violation(now, "lent: " + to_string(lent) + " of the guarantee of role " +
                              lender.role.str() +
                              " was offered to others, but one of its frameworks has no demand");
  }
}

void LoanChecker::note_delays(const Event& event, Time now) {
  const Body& body = event.body;
  if (!body.is<Accept>() && !body.is<Decline>()) return;
  const auto& refuse = body.is<Accept>() ? body.as<Accept>().refuse : body.as<Decline>().refuse;
  Time& until = delayed_[ledger().leader().framework(event.session)];
  until = std::max(until, now + std::clamp(refuse.value_or(seconds(5)), Duration{}, days(365)));
  if (ledger().changes().launched.empty()) until = std::max(until, now + kUnusedOfferDelayMax);
}

void LoanChecker::check_event(const Handled& what, Time now) {
  const PreemptionBooks::Changes& changes = ledger().changes();
  const PreemptionOptions& options = ledger().policy().preemption;
  if (changes.elected) {
    elected_ = now;
    offering_ = false;
    if (!ledger().leader().agents().empty()) recovered_ = now + options.recovery + options.hold;
  }
  // Restart the measured waits, because the master's hold on resources ends with the session of its
  // agent or its framework.
  if (changes.elected || changes.quotas || changes.registered.valid() ||
      what.event.body.is<Subscribe>())
    waits_.clear();
  note_delays(what.event, now);
  for (const auto& [task, key] : changes.victims) ++victims_[task.framework];
  for (const auto& [task, leaving] : ledger().leaving())
    grace_ = std::max(grace_, ledger().live_task(task)->info->kill_grace);
  if (now >= checked_ + kLoanCheckInterval) check_waits(now);
  if (changes.offered.empty()) return;
  offering_ = true;
  for (const PreemptionBooks::Copies& copies : changes.offered) {
    std::erase_if(waits_, [&](const auto& one) {
      return copies.count > 0 && is_within_role(copies.key.role, one.second.lender);
    });
  }
  for (const auto& [role, quota] : ledger().quotas()) {
    if (quota.lend) check_kept(quota, now);
  }
}

}  // namespace meseta
