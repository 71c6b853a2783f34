#include "backends/sim/checkers/loan_checker.hpp"

#include <algorithm>
#include <string>

#include "engine/master/options.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta {

namespace {

constexpr Duration kLoanLookInterval = seconds(2);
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

bool LoanChecker::calm(Time from, Time to) const {
  if (from < recovered_ || (!offering_ && from < elected_ + MasterOptions().quota_recovery_timeout))
    return false;
  return std::ranges::none_of(
      faults_, [&](const auto& span) { return span.first <= to && from < span.second; });
}

// Returns true if resource amounts alone decide where the shape fits, so that no constraint, port,
// GPU or other restriction matters.
bool LoanChecker::plain(const ShapeKey& key) const {
  const DemandShape& shape = *books().shapes().at(key).shape;
  const Ref<FrameworkInfo> info = books().leader().info(key.framework);
  return shape.resources.simple() && shape.resources.gpus() == Quantity{} && shape.ports == 0 &&
         shape.constraints.empty() && info->constraints.empty() &&
         books().policy().max_offer.empty() &&
         (info->capabilities.region_aware || books().policy().domain.empty());
}

// Returns the resources of a set of tasks on the agent that borrow from `lender` and can all be
// preempted together.
Quantities LoanChecker::returnable(AgentId agent, const QuotaConfig& lender,
                                   const ShapeKey& key) const {
  Quantities sum;
  std::map<Text, Quantities> taken;
  std::map<FrameworkId, std::uint32_t> away = victims_;
  for (const auto& [id, task] : books().leader().tasks()) {
    if (task.agent != agent || task.latest != TaskState::Running || task.info->group) continue;
    if (books().leaving().contains(id) || !books().borrows(id, lender)) continue;
    if (task.info->away && ++away[id.framework] > task.info->away->away_max) continue;
    const Quantities amounts = task.info->resources->ordinary();
    bool spare = true;
    for (const QuotaConfig* const quota : books().over(books().role_of(id))) {
      if (quota->guarantees.empty() || counts_for(key.role, quota->role)) continue;
      const Quantities left = books().use(quota->role).staying - (taken[quota->role] += amounts);
      spare = spare && left.contains(guarantee_in(*quota));
    }
    if (spare) sum += amounts;
  }
  return sum;
}

bool LoanChecker::fits(AgentId agent, const QuotaConfig& lender, const ShapeKey& key) const {
  if (!books().offerable(agent)) return false;
  const Resources& total = books().leader().agents().at(agent).total;
  if (total.gpus() > Quantity{} &&
      !books().leader().info(key.framework)->capabilities.gpu_resources)
    return false;
  Quantities free = total.ordinary();
  Quantities returning;
  for (const auto& [id, task] : books().leader().tasks()) {
    if (task.agent != agent || is_terminal(task.latest)) continue;
    free -= task.info->resources->ordinary();
    const auto leaving = books().leaving().find(id);
    if (leaving == books().leaving().end()) continue;
    // Give up if a task is being killed for another reason, because the free resources may then be
    // held for another demand. Also give up if a fault may still be slowing the kill.
    if (leaving->second.key != key || !calm(leaving->second.since, checked_)) return false;
    returning += task.info->resources->ordinary();
  }
  Quantities offered;
  for (const auto& [id, copies] : books().offers()) {
    if (copies.agent == agent) offered += books().leader().offers().at(id).resources.ordinary();
  }
  const Quantities copy = books().shapes().at(key).shape->resources.ordinary();
  if (!(free - offered).contains(copy) && (copy - free).min(guarantee_in(lender)).empty())
    return false;
  free -= offered;
  for (const auto& [role, quota] : books().quotas()) {
    if (!quota.guarantees.empty() && (!quota.lend || has_keeper(role)))
      free -= guarantee_in(quota) - books().use(role).all();
  }
  return (free + returning + returnable(agent, lender, key)).contains(copy);
}

void LoanChecker::look(const Sight& sight) {
  if (sight.leader && sight.leader->node == books().leader().leader()) check_waits(sight.now);
}

void LoanChecker::check_waits(Time now) {
  const std::map<ShapeKey, Wait> before = std::exchange(waits_, {});
  if (!calm(std::exchange(checked_, now), now)) return;
  const PreemptionOptions& options = books().policy().preemption;
  for (const auto& [key, wanted] : books().shapes()) {
    if (books().waiting(key) == 0 || now < delayed_[key.framework] || !plain(key)) continue;
    const QuotaConfig* const lender = books().lender(key, true);
    if (lender == nullptr || !books().within_limits(key, true)) continue;
    for (const auto& [agent, about] : books().leader().agents()) {
      if (!fits(agent, *lender, key)) continue;
      const Wait wait = before.contains(key) ? before.at(key) : Wait{now, lender->role};
      if (now - wait.since <= std::min(grace_, options.grace_max) + options.hold + kLoanSlack) {
        waits_[key] = wait;
      } else {
        broken(now, "loan: " + key.str() + " has waited for " +
                        std::to_string((now - wait.since) / seconds(1)) + " s, but fits on agent " +
                        to_string(agent) + " if the loans of role " + lender->role.str() +
                        " return");
      }
      break;
    }
  }
}

bool LoanChecker::has_keeper(const Text& role) const {
  for (const auto& [framework, info] : books().leader().frameworks()) {
    for (const Text& own : info->roles) {
      if (!counts_for(own, role) || !books().listens(framework, own)) continue;
      bool demands = false;
      for (const auto& [key, wanted] : books().shapes())
        demands = demands || (wanted.listed && key.framework == framework && key.role == own);
      if (!demands) return true;
    }
  }
  return false;
}

void LoanChecker::check_kept(const QuotaConfig& lender, Time now) const {
  // The resources that this event has offered to roles that have no guarantee of their own.
  Quantities offered;
  std::size_t left = books().news().offered.size();
  for (auto at = books().offers().rbegin(); left > 0 && at != books().offers().rend();
       ++at, --left) {
    const ShapeKey& key = at->second.key;
    const auto guarantees = [](const QuotaConfig* quota) { return !quota->guarantees.empty(); };
    if (key.shape.empty() && std::ranges::none_of(books().over(key.role), guarantees))
      offered += books().leader().offers().at(at->first).resources.ordinary();
  }
  if (offered.empty() || !has_keeper(lender.role)) return;
  Quantities unused = guarantee_in(lender) - books().use(lender.role).all();
  // The master may hold resources for each waiting copy of the lender's shapes, so these do not
  // count as unused.
  for (const auto& [key, wanted] : books().shapes()) {
    if (!counts_for(key.role, lender.role)) continue;
    if (!books().certain(key.framework)) return;
    for (std::uint32_t i = books().waiting(key); i > 0; --i)
      unused -= wanted.shape->resources.ordinary();
  }
  Quantities free;
  for (const auto& [id, agent] : books().leader().agents()) free += agent.total.ordinary();
  for (const auto& [id, offer] : books().leader().offers()) free -= offer.resources.ordinary();
  for (const auto& [id, task] : books().leader().tasks()) {
    if (!is_terminal(task.latest)) free -= task.info->resources->ordinary();
  }
  if (const Quantities lent = (unused - free).min(offered); !lent.empty()) {
    broken(now, "lent: " + to_string(lent) + " of the guarantee of role " + lender.role.str() +
                    " was offered to others, but one of its frameworks has no demand");
  }
}

void LoanChecker::note_delays(const Event& event, Time now) {
  const Body& body = event.body;
  if (!body.is<Accept>() && !body.is<Decline>()) return;
  const auto& refuse = body.is<Accept>() ? body.as<Accept>().refuse : body.as<Decline>().refuse;
  Time& until = delayed_[books().leader().framework(event.session)];
  until = std::max(until, now + std::clamp(refuse.value_or(seconds(5)), Duration{}, days(365)));
  if (books().news().launched.empty()) until = std::max(until, now + kUnusedOfferDelayMax);
}

void LoanChecker::judge(const Handled& what, Time now) {
  const PreemptionBooks::News& news = books().news();
  const PreemptionOptions& options = books().policy().preemption;
  if (news.elected) {
    elected_ = now;
    offering_ = false;
    if (!books().leader().agents().empty()) recovered_ = now + options.recovery + options.hold;
  }
  // Restart the measured waits, because the master's hold on resources ends with the session of its
  // agent or its framework.
  if (news.elected || news.quotas || news.registered.valid() || what.event.body.is<Subscribe>())
    waits_.clear();
  note_delays(what.event, now);
  for (const auto& [task, key] : news.victims) ++victims_[task.framework];
  for (const auto& [task, leaving] : books().leaving())
    grace_ = std::max(grace_, books().live(task)->info->kill_grace);
  if (now >= checked_ + kLoanLookInterval) check_waits(now);
  if (news.offered.empty()) return;
  offering_ = true;
  for (const PreemptionBooks::Copies& copies : news.offered) {
    std::erase_if(waits_, [&](const auto& one) {
      return copies.count > 0 && counts_for(copies.key.role, one.second.lender);
    });
  }
  for (const auto& [role, quota] : books().quotas()) {
    if (quota.lend) check_kept(quota, now);
  }
}

}  // namespace meseta
