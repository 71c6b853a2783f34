#include "backends/sim/faults/operator_faults.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/base/probe.hpp"
#include "engine/event/operator_calls.hpp"
#include "engine/event/policy_calls.hpp"

namespace meseta {

namespace {

// The initial pause between comparisons. Comparisons continue, with a growing pause, even while
// there is no difference. An earlier call may not be durable yet, and must be reverted once it is.
constexpr Duration kPauseMin = seconds(5);
constexpr Duration kPauseMax = minutes(2);
// The time after which the operator stops comparing, so that a call that is refused is not repeated
// forever.
constexpr Duration kRetryTimeout = hours(1);

Machine machine(const Text& host) {
  std::string name = host.str();
  for (char& c : name) c = static_cast<char>('A' <= c && c <= 'Z' ? c - 'A' + 'a' : c);
  return {.hostname = Text(name), .ip = {}};
}

std::vector<Machine> machines(const std::set<Text>& hosts) {
  std::vector<Machine> named;
  named.reserve(hosts.size());
  for (const Text& host : hosts) named.push_back(machine(host));
  std::sort(named.begin(), named.end());
  return named;
}

// Returns a quota that limits the role to `cpus` CPUs. If preemption is enabled and `cpus` is even,
// the quota keeps the role's guarantees, lending and priorities. So some runs test a role that
// loses these settings, and others a role that uses them at its limit.
QuotaConfig limited_quota(const PolicySpec& policy, const Text& role, std::int64_t cpus) {
  const auto given = std::ranges::find(policy.quotas, role, &QuotaConfig::role);
  const bool keeps = policy.preemption.enabled && cpus % 2 == 0 && given != policy.quotas.end();
  QuotaConfig quota = keeps ? *given : QuotaConfig{.role = role};
  const Quantity limit{cpus * 1000};
  quota.limits = {{KnownName::Cpus, limit}};
  for (auto& [name, amount] : quota.guarantees) {
    if (name.is(KnownName::Cpus)) amount = std::min(amount, limit);
  }
  return quota;
}

}  // namespace

void OperatorFaults::begin(const Fault& fault, Time now) {
  active_faults_.push_back({fault, now});
  record_targets();
  look_soon(now);
}

void OperatorFaults::heal(const Fault& fault, Time now) {
  std::erase_if(active_faults_,
                [&](const ActiveFault& wish) { return wish.fault.number == fault.number; });
  look_soon(now);
}

void OperatorFaults::record_targets() {
  if (alone_) return;
  for (const Trouble kind : {Trouble::ChangeWeight, Trouble::ChangeQuota}) {
    for (const auto& [role, size] : roles(kind)) recent_targets_.emplace(kind, role);
  }
  for (const auto& [principal, size] : principals(Trouble::ChangeRateLimit)) {
    recent_targets_.emplace(Trouble::ChangeRateLimit, principal);
  }
  for (const Trouble kind : {Trouble::Deactivate, Trouble::Drain}) {
    for (const Text& host : hosts(kind)) recent_targets_.emplace(Trouble::Drain, host);
  }
  for (const Trouble kind : {Trouble::Maintain, Trouble::TakeDown}) {
    for (const Text& host : hosts(kind))
      recent_targets_.emplace(Trouble::Maintain, machine(host).hostname);
  }
}

bool OperatorFaults::manages(Trouble kind, const Text& name) const {
  return alone_ || recent_targets_.contains({kind, name});
}

bool OperatorFaults::manages(const Machine& machine) const {
  return manages(Trouble::Maintain, machine.hostname);
}

void OperatorFaults::look_soon(Time now) {
  until_ = now + kRetryTimeout;
  pause_ = kPauseMin;
  agenda_.add(doer_, now, 0, ++mark_);
}

void OperatorFaults::due(std::uint64_t, std::uint32_t mark, Time now) {
  if (mark != mark_ || now > until_) return;
  now_ = now;
  const Master* const leading = control_.leader();
  bool satisfied = leading != nullptr && leading->leading();
  if (satisfied) {
    const Registry& known = leading->registry();
    satisfied = !set_weights(known);
    satisfied = !set_quotas(known) && satisfied;
    satisfied = !set_rate_limits(known) && satisfied;
    satisfied = !set_whitelist(leading->epoch()) && satisfied;
    satisfied = !set_agents(known) && satisfied;
    satisfied = !set_maintenance(known) && satisfied;
  }
  if (satisfied && pause_ > kPauseMin) {
    recent_targets_.clear();
    record_targets();
  }
  // The deadline is extended while any fault is active, because a fault can delay a call for any
  // length of time. This includes an earlier call that the registry does not show yet.
  if (troubles_.any()) until_ = now + kRetryTimeout;
  pause_ = satisfied ? std::min(pause_ * 2, kPauseMax) : kPauseMin;
  agenda_.add(doer_, now + pause_, 0, mark_);
}

// Delivers a call to the leader, if there is one, and always returns true. The operator needs no
// session, because it does not read the answers.
template <class Call>
bool OperatorFaults::send(Call call) {
  const auto leader = control_.leading_master();
  if (!leader) return true;
  call.call = ++calls_;
  const NodeId node = control_.seat(Boot::Role::Master, *leader).node;
  loop_.deliver(node, {}, loop_.dispatcher().bodies().make(std::move(call)), now_);
  return true;
}

std::set<Text> OperatorFaults::hosts(Trouble kind) const {
  std::set<Text> names;
  for (const ActiveFault& wish : active_faults_) {
    if (wish.fault.kind != kind) continue;
    for (const std::uint32_t victim : wish.fault.victims) {
      names.insert(cast_.agent(victim)->hostname);
    }
  }
  return names;
}

std::map<Text, std::int64_t> OperatorFaults::roles(Trouble kind) const {
  std::map<Text, std::int64_t> sizes;
  for (const ActiveFault& wish : active_faults_) {
    if (wish.fault.kind != kind) continue;
    for (const std::uint32_t victim : wish.fault.victims) {
      sizes[cast_.framework(victim)->roles.front()] = wish.fault.size;
    }
  }
  return sizes;
}

std::map<Text, std::int64_t> OperatorFaults::principals(Trouble kind) const {
  std::map<Text, std::int64_t> sizes;
  for (const ActiveFault& wish : active_faults_) {
    if (wish.fault.kind != kind) continue;
    for (const std::uint32_t victim : wish.fault.victims) {
      const Text& principal = cast_.framework(victim)->principal;
      if (!principal.empty()) sizes[principal] = wish.fault.size;
    }
  }
  return sizes;
}

bool OperatorFaults::set_weights(const Registry& known) {
  std::map<Text, std::int64_t> wanted;
  for (const auto& [role, recorded] : known.weights()) wanted[role] = kWeightMilliDefault;
  for (const RoleWeight& given : policy_.weights) {
    if (wanted.contains(given.role)) wanted[given.role] = given.weight_milli;
  }
  for (const auto& [role, size] : roles(Trouble::ChangeWeight)) wanted[role] = size * 1000;
  UpdateWeights call;
  for (const auto& [role, weight_milli] : wanted) {
    if (!manages(Trouble::ChangeWeight, role)) continue;
    const auto recorded = known.weights().find(role);
    if (recorded == known.weights().end() || recorded->second != weight_milli) {
      call.weights.push_back({role, weight_milli});
    }
  }
  if (call.weights.empty()) return false;
  PROBE("operator: changes weights");
  return send(std::move(call));
}

bool OperatorFaults::set_quotas(const Registry& known) {
  std::map<Text, QuotaConfig> wanted;
  for (const auto& [role, recorded] : known.quotas()) wanted[role] = {.role = role};
  for (const QuotaConfig& given : policy_.quotas) {
    if (wanted.contains(given.role)) wanted[given.role] = given;
  }
  for (const auto& [role, size] : roles(Trouble::ChangeQuota)) {
    wanted[role] = limited_quota(policy_, role, size);
  }
  UpdateQuotas call{.forced = true};
  for (const auto& [role, config] : wanted) {
    if (!manages(Trouble::ChangeQuota, role)) continue;
    const auto recorded = known.quotas().find(role);
    if (recorded == known.quotas().end() || recorded->second != config) {
      call.configs.push_back(config);
    }
  }
  if (call.configs.empty()) return false;
  PROBE("operator: changes quotas");
  return send(std::move(call));
}

bool OperatorFaults::set_rate_limits(const Registry& known) {
  RateLimits wanted = policy_.rate_limits;
  if (!alone_) {
    const auto managed = [this](const RateLimit& limit) {
      return manages(Trouble::ChangeRateLimit, limit.principal);
    };
    wanted = known.rate_limits().value_or(wanted);
    std::erase_if(wanted.limits, managed);
    std::ranges::copy_if(policy_.rate_limits.limits, std::back_inserter(wanted.limits), managed);
  }
  for (const auto& limited : principals(Trouble::ChangeRateLimit)) {
    const Text& principal = limited.first;
    std::erase_if(wanted.limits,
                  [&](const RateLimit& limit) { return limit.principal == principal; });
    wanted.limits.push_back(
        {.principal = principal, .interval = Duration{seconds(1).ns / limited.second}});
  }
  if (known.rate_limits().value_or(policy_.rate_limits) == wanted) return false;
  PROBE("operator: changes rate limits");
  return send(UpdateRateLimits{.limits = std::move(wanted)});
}

bool OperatorFaults::set_whitelist(Epoch epoch) {
  Whitelist given;
  if (policy_.whitelist) given.emplace(policy_.whitelist->begin(), policy_.whitelist->end());
  Whitelist wanted = given;
  const std::set<Text> struck = hosts(Trouble::StrikeFromWhitelist);
  if (!struck.empty()) {
    wanted.emplace();
    for (std::uint32_t i = 0; i < cast_.count(Boot::Role::Agent); ++i) {
      const Text& name = cast_.agent(i)->hostname;
      const bool listed = !given || std::find(given->begin(), given->end(), name) != given->end();
      if (listed && !struck.contains(name)) wanted->push_back(name);
    }
  }
  if ((whitelist_epoch_ == epoch ? whitelist_ : given) == wanted) return false;
  PROBE("operator: changes the whitelist");
  whitelist_epoch_ = epoch;
  whitelist_ = wanted;
  return send(UpdateWhitelist{.hostnames = std::move(wanted)});
}

bool OperatorFaults::set_agents(const Registry& known) {
  const std::set<Text> still = hosts(Trouble::Deactivate);
  const std::set<Text> empty = hosts(Trouble::Drain);
  bool sent = false;
  for (const auto& [id, agent] : known.agents()) {
    const Text& name = agent.info->hostname;
    if (!manages(Trouble::Drain, name)) continue;
    if (empty.contains(name)) {
      if (agent.drain) continue;
      PROBE("operator: drains an agent");
      sent = send(DrainAgent{.agent = id});
    } else if (agent.drain || (agent.deactivated && !still.contains(name))) {
      sent = send(ReactivateAgent{.agent = id});
    } else if (still.contains(name) && !agent.deactivated) {
      PROBE("operator: deactivates an agent");
      sent = send(DeactivateAgent{.agent = id});
    }
  }
  return sent;
}

std::vector<MaintenanceWindow> OperatorFaults::schedule() const {
  std::vector<MaintenanceWindow> windows;
  std::set<Text> named;
  for (const ActiveFault& wish : active_faults_) {
    if (wish.fault.kind != Trouble::Maintain && wish.fault.kind != Trouble::TakeDown) continue;
    std::set<Text> hosts;
    for (const std::uint32_t victim : wish.fault.victims) {
      const Text& name = cast_.agent(victim)->hostname;
      if (named.insert(name).second) hosts.insert(name);
    }
    if (hosts.empty()) continue;
    windows.push_back({machines(hosts), {.start = wish.since + minutes(1), .duration = {}}});
  }
  return windows;
}

// Sends at most one maintenance call. The order matters: a machine must be up before it is removed
// from the schedule, and must be in the schedule before it is taken down.
bool OperatorFaults::set_maintenance(const Registry& known) {
  const std::vector<Machine> down = machines(hosts(Trouble::TakeDown));
  StopMaintenance back;
  StartMaintenance away;
  for (const Machine& one : known.maintenance().down()) {
    if (!manages(one)) continue;
    if (!std::binary_search(down.begin(), down.end(), one)) back.machines.push_back(one);
  }
  if (!back.machines.empty()) return send(std::move(back));
  std::vector<MaintenanceWindow> wanted = schedule();
  for (MaintenanceWindow window : known.maintenance().schedule()) {
    std::erase_if(window.machines, [this](const Machine& one) { return manages(one); });
    if (!window.machines.empty()) wanted.push_back(std::move(window));
  }
  if (known.maintenance().schedule() != wanted) {
    PROBE("operator: schedules maintenance");
    return send(UpdateMaintenance{.windows = std::move(wanted)});
  }
  for (const Machine& one : down) {
    if (!known.maintenance().down().contains(one)) away.machines.push_back(one);
  }
  if (away.machines.empty()) return false;
  PROBE("operator: starts maintenance");
  return send(std::move(away));
}

}  // namespace meseta
