#include "backends/sim/checkers/quota_checker.hpp"

#include <string>

#include "engine/resources/role.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta {

namespace {

bool covers(const Text& above, const Text& role) {
  return above == role || is_ancestor(above.view(), role.view());
}

Quantities counted(const Resources& resources) {
  return resources.filter([](const Resource& entry) { return entry.ordinary(); }).scalars();
}

}  // namespace

Quantities QuotaChecker::held(const Text& role) const {
  Quantities sum;
  // Reserved resources count whether they are in use or not.
  for (const auto& [id, agent] : ledger_.agents()) {
    const auto reserved = [&](const Resource& entry) {
      return entry.reserved() && covers(role, Text(entry.role()));
    };
    if (agent.accounted) sum += agent.total.filter(reserved).scalars();
  }
  for (const auto& [id, offer] : ledger_.offers()) {
    if (covers(role, offer.role)) sum += counted(offer.resources);
  }
  for (const auto& [id, task] : ledger_.tasks()) {
    if (is_terminal(task.latest)) continue;
    const Ref<FrameworkInfo> framework = ledger_.info(id.framework);
    const Text& own = task.info->role;
    if (own.empty() && !framework) continue;
    if (covers(role, own.empty() ? framework->roles.front() : own)) {
      sum += counted(*task.info->resources);
    }
  }
  return sum;
}

void QuotaChecker::check(const QuotaConfig& quota, const Offers& offers, Time now) const {
  if (quota.limits.empty()) return;
  Quantities offered;
  for (const Offer& offer : offers.offers) {
    // An offer of kept capacity only replaces resources that the role already had, so it is not
    // counted.
    if (offer.shape.view().starts_with(kKeptRoomMark)) continue;
    if (covers(quota.role, offer.role)) offered += counted(offer.resources);
  }
  if (offered.empty()) return;
  const Quantities holds = held(quota.role);
  for (const Quantities::Amount& limit : quota.limits) {
    if (offered.get(limit.name) == Quantity{} || holds.get(limit.name) <= limit.quantity) continue;
    violated(now, ledger_.leader(),
             "quota: role " + quota.role.str() + " was offered " + to_string(offered) +
                 " and now holds " + to_string(holds) + ", but its limit is " +
                 to_string(Quantities{limit}));
  }
}

EventFilter QuotaChecker::watched() const { return EventFilter::sent<Offers>(); }

void QuotaChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  if (what.target != ledger_.leader()) return;
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send || !want.body.is<Offers>()) continue;
    const auto& offers = want.body.as<Offers>();
    if (ledger_.quotas().empty()) {
      for (const QuotaConfig& quota : quotas_) check(quota, offers, now);
    }
    for (const auto& [role, quota] : ledger_.quotas()) check(quota, offers, now);
  }
}

}  // namespace meseta
