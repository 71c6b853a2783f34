#include "backends/sim/checkers/preemption_books.hpp"

#include <algorithm>
#include <variant>

#include "engine/event/operator_calls.hpp"
#include "engine/event/policy_calls.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

std::string ShapeKey::str() const {
  return "shape " + shape.str() + " of framework " + to_string(framework) + " in role " +
         role.str();
}

bool is_within_role(const Text& role, const Text& above) {
  return role == above || is_ancestor(above.view(), role.view());
}

Quantities guarantee_in(const QuotaConfig& quota) {
  Quantities all;
  for (const auto& [name, amount] : quota.guarantees) all.add(name, amount);
  return all;
}

bool PreemptionBooks::wants_offers(FrameworkId framework, const Text& role) const {
  const auto client = clients_.find(framework);
  return is_unthrottled(framework) && client != clients_.end() &&
         !client->second.suppressed.contains(role);
}

std::uint32_t PreemptionBooks::waiting(const ShapeKey& key) const {
  const auto wanted = shapes_.find(key);
  if (wanted == shapes_.end() || !wants_offers(key.framework, key.role)) return 0;
  std::uint32_t count = wanted->second.count;
  for (const auto& [id, copies] : offers_) {
    if (copies.key == key) count -= std::min(count, copies.count);
  }
  return count;
}

bool PreemptionBooks::offerable(AgentId agent) const {
  const auto known = ledger_.agents().find(agent);
  return known != ledger_.agents().end() && known->second.session.valid() &&
         known->second.standing == LeaderBooks::Standing::Registered &&
         !deactivated_.contains(agent) &&
         (!whitelist_ || std::ranges::count(*whitelist_, hostnames_.at(agent)) > 0);
}

const LeaderBooks::Task* PreemptionBooks::live_task(const TaskId& task) const {
  const auto known = ledger_.tasks().find(task);
  return known == ledger_.tasks().end() || is_terminal(known->second.latest) ? nullptr
                                                                             : &known->second;
}

Text PreemptionBooks::role_of(const TaskId& task) const {
  const Text& own = ledger_.tasks().at(task).info->role;
  const Ref<FrameworkInfo> info = ledger_.info(task.framework);
  return own.empty() && info && !info->roles.empty() ? info->roles.front() : own;
}

std::vector<const QuotaConfig*> PreemptionBooks::quotas_over(const Text& role) const {
  std::vector<const QuotaConfig*> all;
  for (const auto& [above, quota] : quotas_) {
    if (is_within_role(role, above)) all.insert(all.begin(), &quota);
  }
  return all;
}

Priority PreemptionBooks::priority(FrameworkId framework, const Text& role,
                                   std::optional<Priority> own) const {
  Priority usual = 0;
  Priority highest = 0;
  for (const auto& [above, quota] : quotas_) {
    if (!is_within_role(role, above)) continue;
    usual = quota.priority.value_or(usual);
    highest = quota.priority_max.value_or(std::max(highest, quota.priority.value_or(highest)));
  }
  if (const Ref<FrameworkInfo> info = ledger_.info(framework); info && !own) own = info->priority;
  return std::min(own.value_or(usual), highest);
}

PreemptionBooks::Use PreemptionBooks::use(const Text& role) const {
  Use use;
  const auto reserved = [&](const Resource& entry) {
    return entry.reserved() && is_within_role(Text(entry.role()), role);
  };
  for (const auto& [id, agent] : ledger_.agents()) {
    if (!agent.total.simple()) use.reserved += agent.total.filter(reserved).scalars();
  }
  use.staying = use.reserved;
  for (const auto& [id, task] : ledger_.tasks()) {
    if (is_terminal(task.latest) || !is_within_role(role_of(id), role)) continue;
    (leaving_.contains(id) ? use.leaving : use.staying) += task.info->resources->ordinary();
  }
  for (const auto& [id, offer] : ledger_.offers()) {
    if (is_within_role(offer.role, role)) use.offered += offer.resources.ordinary();
  }
  return use;
}

const QuotaConfig* PreemptionBooks::lender(const ShapeKey& key, bool surely) const {
  const Quantities copy = shapes_.at(key).shape->resources.ordinary();
  for (const QuotaConfig* const quota : quotas_over(key.role)) {
    const Quantities guarantee = guarantee_in(*quota);
    if (!quota->lend || copy.min(guarantee).empty()) continue;
    Quantities counted = copy;
    for (const KnownName name : {KnownName::Cpus, KnownName::Mem, KnownName::Disk}) {
      if (guarantee.get(name) == Quantity{}) counted.set(name, {});
    }
    const Use used = use(quota->role);
    if ((guarantee - (surely ? used.all() : used.staying)).contains(counted)) return quota;
  }
  return nullptr;
}

bool PreemptionBooks::borrows(const TaskId& task, const QuotaConfig& lender) const {
  const Text role = role_of(task);
  const Quantities lent = guarantee_in(lender);
  for (const QuotaConfig* const quota : quotas_over(lender.role)) {
    if (!quota->lend && !guarantee_in(*quota).min(lent).empty() &&
        !is_within_role(role, quota->role))
      return false;
  }
  return !is_within_role(role, lender.role) &&
         !ledger_.tasks().at(task).info->resources->ordinary().min(lent).empty();
}

bool PreemptionBooks::within_limits(const ShapeKey& key, bool surely) const {
  const Quantities copy = shapes_.at(key).shape->resources.ordinary();
  for (const QuotaConfig* const quota : quotas_over(key.role)) {
    if (quota->limits.empty()) continue;
    const Use used = use(quota->role);
    // The copy may use reserved resources, which are already counted in the role's use.
    const Quantities more = surely ? copy : copy - used.reserved;
    const Quantities then = (surely ? used.all() : used.staying) + more;
    for (const auto& [name, limit] : quota->limits) {
      if (more.get(name) > Quantity{} && then.get(name) > limit) return false;
    }
  }
  return true;
}

void PreemptionBooks::begin(const Elected& elected) {
  epoch_ = elected.epoch;
  changes_.elected = true;
  queued_.clear();
  suppressed_at_first_.clear();
  registrations_.clear();
  deactivated_.clear();
  whitelist_ = policy_.whitelist.transform(
      [](const auto& hostnames) { return std::vector<Text>(hostnames.begin(), hostnames.end()); });
  for (const Record& record : elected.records) apply(record);
  read_quotas();
}

void PreemptionBooks::apply(const Record& record) {
  if (const auto* off = std::get_if<AgentDeactivated>(&record)) deactivated_.insert(off->agent);
  if (const auto* off = std::get_if<AgentDraining>(&record)) deactivated_.insert(off->agent);
  if (const auto* on = std::get_if<AgentReactivated>(&record)) deactivated_.erase(on->agent);
  if (const auto* removed = std::get_if<FrameworkRemoved>(&record))
    clients_.erase(removed->framework);
}

void PreemptionBooks::read_quotas() {
  std::map<Text, QuotaConfig> quotas = ledger_.quotas();
  for (const QuotaConfig& given : policy_.quotas) quotas.try_emplace(given.role, given);
  changes_.quotas = quotas != quotas_;
  quotas_ = std::move(quotas);
}

void PreemptionBooks::request(FrameworkId framework, const RoleDemand& demand) {
  std::set<Text> names;
  for (const auto& [shape, count] : demand.shapes) {
    const ShapeKey key{framework, demand.role, shape->name};
    Wanted& wanted = shapes_[key];
    const bool other = wanted.shape && !(*wanted.shape == *shape);
    if (other || count < wanted.count) changes_.lowered.insert(key);
    wanted = {.shape = shape, .count = count, .redefined = wanted.redefined || other};
    names.insert(shape->name);
  }
  for (auto& [key, wanted] : shapes_) {
    if (key.framework != framework || key.role != demand.role || names.contains(key.shape))
      continue;
    if (std::exchange(wanted.count, 0) > 0) changes_.lowered.insert(key);
    wanted.listed = false;
  }
}

void PreemptionBooks::on_input(const Event& event) {
  const Body& body = event.body;
  if (body.is<Elected>() && body.as<Elected>().epoch > epoch_) begin(body.as<Elected>());
  if (body.is<Stored>()) read_quotas();
  if (body.is<UpdateWhitelist>()) whitelist_ = body.as<UpdateWhitelist>().hostnames;
  if (body.is<RegisterAgent>()) registrations_[event.session] = body.as<RegisterAgent>();
  if (body.is<Subscribe>())
    suppressed_at_first_[event.session] = body.as<Subscribe>().suppressed_roles;
  const FrameworkId framework = ledger_.framework(event.session);
  const auto client = clients_.find(framework);
  if (client == clients_.end() || client->second.session != event.session) return;
  if (ledger_.limited(framework)) queued_.insert(framework);
  if (body.is<RequestOffers>()) request(framework, body.as<RequestOffers>().demand);
  if (!body.is<Suppress>() && !body.is<Revive>()) return;
  const auto& named = body.is<Revive>() ? body.as<Revive>().roles : body.as<Suppress>().roles;
  for (const Text& role : named.empty() ? ledger_.frameworks().at(framework)->roles : named) {
    client->second.suppressed.erase(role);
    if (body.is<Suppress>()) client->second.suppressed.insert(role);
  }
}

void PreemptionBooks::offer(FrameworkId framework, const Offer& offer) {
  if (offer.shape.view().starts_with(kKeptRoomMark)) return;
  Copies copies{{framework, offer.role, offer.shape}, offer.agent};
  if (const auto wanted = shapes_.find(copies.key); wanted != shapes_.end()) {
    wanted->second.shape->resources.scalars().for_each(
        [&](const ResourceName& name, Quantity each) {
          copies.count =
              static_cast<std::uint32_t>(offer.resources.scalars().get(name).milli / each.milli);
        });
  }
  changes_.offered.push_back(offers_[offer.id] = copies);
}

void PreemptionBooks::launch(const TaskId& task, const Event& event) {
  if (!event.body.is<Accept>()) return;
  Copies* taken = nullptr;
  for (const OfferId id : event.body.as<Accept>().offers) {
    const auto offer = offers_.find(id);
    if (offer == offers_.end() || offer->second.count == 0) continue;
    if (taken == nullptr || shapes_.at(offer->second.key).shape->resources.scalars() ==
                                ledger_.tasks().at(task).info->resources->scalars())
      taken = &offer->second;
  }
  if (taken == nullptr) return;
  --taken->count;
  if (std::uint32_t& count = shapes_.at(taken->key).count; count > 0) --count;
  changes_.launched.push_back({task, taken->key});
}

void PreemptionBooks::on_output(const Want& want, const Event& event, Time now) {
  if (want.verb == Want::Verb::Persist) apply(*want.record);
  if (want.verb != Want::Verb::Send) return;
  const Body& body = want.body;
  const auto key_of = [](const PreemptionCause& cause) {
    return ShapeKey{cause.framework, cause.role, cause.shape};
  };
  if (body.is<Subscribed>()) {
    const FrameworkId framework = body.as<Subscribed>().framework;
    if (clients_[framework].session == want.session) return;
    const std::vector<Text>& roles = suppressed_at_first_[want.session];
    clients_[framework] = {want.session, {roles.begin(), roles.end()}};
    std::erase_if(shapes_, [&](const auto& one) { return one.first.framework == framework; });
  } else if (body.is<AgentRegistered>()) {
    const RegisterAgent& greeting = registrations_.at(want.session);
    changes_.registered = body.as<AgentRegistered>().agent;
    hostnames_[changes_.registered] = greeting.info->hostname;
    for (const PreemptedTask& victim : greeting.preempted) {
      const TaskId id{victim.framework, victim.task};
      if (!victim.ended && live_task(id) != nullptr && live_task(id)->agent == changes_.registered)
        leaving_.try_emplace(id, Leaving{now, key_of(*victim.cause)});
    }
  } else if (body.is<Offers>()) {
    for (const Offer& one : body.as<Offers>().offers) offer(ledger_.framework(want.session), one);
  } else if (body.is<RunTask>()) {
    launch({body.as<RunTask>().framework, body.as<RunTask>().task->name}, event);
  } else if (body.is<RunTaskGroup>()) {
    launch({body.as<RunTaskGroup>().framework, body.as<RunTaskGroup>().tasks.front()->name}, event);
  } else if (body.is<KillTask>()) {
    const auto& kill = body.as<KillTask>();
    const TaskId id{kill.framework, kill.task};
    if (live_task(id) == nullptr ||
        ledger_.agents().at(live_task(id)->agent).session != want.session)
      return;
    Leaving& leaving = leaving_.try_emplace(id, Leaving{now, {}}).first->second;
    if (!kill.preemption || leaving.key) return;
    leaving.key = key_of(*kill.preemption);
    changes_.victims.push_back({id, key_of(*kill.preemption)});
  }
}

void PreemptionBooks::prune() {
  std::erase_if(clients_, [&](const auto& one) {
    return ledger_.framework(one.second.session) != one.first;
  });
  std::erase_if(shapes_, [&](const auto& one) { return !clients_.contains(one.first.framework); });
  std::erase_if(offers_, [&](const auto& one) {
    return !ledger_.offers().contains(one.first) ||
           (one.second.count > 0 && !shapes_.contains(one.second.key));
  });
  std::erase_if(leaving_, [&](const auto& one) { return live_task(one.first) == nullptr; });
}

EventFilter PreemptionBooks::watched() const {
  return ledger_.watched() |
         EventFilter::heard<RequestOffers, Suppress, Revive, UpdateWhitelist, Alarm>();
}

void PreemptionBooks::handled(const Handled& what, std::span<const Want> wants, Time now) {
  if (what.target != ledger_.leader()) return;
  changes_ = {};
  on_input(what.event);
  for (const Want& want : wants) on_output(want, what.event, now);
  prune();
}

}  // namespace meseta
