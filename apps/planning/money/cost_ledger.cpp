#include "planning/money/cost_ledger.hpp"

#include <algorithm>
#include <set>

#include "engine/base/check.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::planning {

namespace {

// The number of units into which an agent is divided. It is chosen so that common shares, such as
// thirds, tenths and powers of one half, are whole numbers of units.
constexpr std::int64_t kPartsOfAgent = std::int64_t{9'000'000} << 14U;
constexpr std::int64_t kPricedNanoseconds = kPriceHours * 3'600'000'000'000;

// Returns the cost of `ns` nanoseconds at the price `monthly`, rounded half up. Whole months are
// computed separately, so that the product stays below 2^127.
Int128 cost_of_time(Int128 monthly, Int128 ns) {
  return ns / kPricedNanoseconds * monthly +
         (ns % kPricedNanoseconds * monthly + kPricedNanoseconds / 2) / kPricedNanoseconds;
}

}  // namespace

bool has_prices(const Scenario& scenario) {
  return std::any_of(scenario.cluster.begin(), scenario.cluster.end(),
                     [](const AgentClass& agents) { return agents.price.has_value(); });
}

Money money_before_run(const Scenario& scenario) {
  if (!has_prices(scenario)) return {};
  Money money{.priced = true, .currency = scenario.currency};
  for (const AgentClass& agents : scenario.cluster) {
    money.monthly += Int128{agents.price.value_or(0)} * agents.count;
    if (agents.price || agents.count == 0) continue;
    money.unpriced_agents += agents.count;
    money.unpriced_classes.push_back(agents.name);
  }
  std::set<std::string> roles;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    roles.insert(framework.role);
    for (const auto& change : framework.changes) {
      for (const auto& service : change.stack.services) roles.insert(service.task.role);
    }
  }
  for (const std::string& role : roles) money.roles.push_back({role});
  return money;
}

CostLedger::CostLedger(const Scenario& scenario, const Census& census)
    : census_(census),
      money_(money_before_run(scenario)),
      end_(scenario.duration.value_or(Duration{INT64_MAX})) {
  for (std::size_t i = 0; i < money_.roles.size(); ++i) roles_[money_.roles[i].role] = i;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    framework_roles_.insert(framework_roles_.end(), framework.count, roles_[framework.role]);
  }
  for (const AgentClass& agents : scenario.cluster) {
    const auto resources = parse_resources(agents.resources);
    CHECK(resources.has_value());
    hosts_.insert(hosts_.end(), agents.count, Host{.of_class = classes_.size()});
    classes_.push_back({Usage::amounts_of(*resources), agents.price.value_or(0)});
  }
}

std::size_t CostLedger::role_of(FrameworkId framework, const TaskInfo& task) const {
  if (const auto own = roles_.find(task.role.view()); own != roles_.end()) return own->second;
  const std::uint32_t* const index = census_.find(framework);
  CHECK(index != nullptr);
  return framework_roles_[*index];
}

void CostLedger::accrue(Host& host, Duration now) {
  if (now <= host.since) return;
  const Duration past = now - std::exchange(host.since, now);
  std::int64_t all = 0;
  for (const Holder& holder : host.holders) all += holder.part;
  for (const Holder& holder : host.holders) {
    const Int128 part = Int128{holder.part} * kPartsOfAgent / std::max(all, kPartsOfAgent);
    classes_[host.of_class].used[holder.role] += part * past.ns;
  }
}

void CostLedger::record_use(std::uint32_t agent, FrameworkId framework, const TaskInfo& task,
                            int sign, Duration now) {
  Host& host = hosts_[agent];
  accrue(host, std::min(now, end_));
  const std::size_t role = role_of(framework, task);
  auto holder = std::ranges::find(host.holders, role, &Holder::role);
  if (holder == host.holders.end()) holder = host.holders.insert(holder, Holder{.role = role});
  const Usage::Amounts amounts = Usage::amounts_of(*task.resources);
  const Usage::Amounts& has = classes_[host.of_class].capacity;
  holder->part = 0;
  for (std::size_t i = 0; i < Usage::kNames; ++i) {
    holder->held[i] += sign * amounts[i];
    if (has[i] == 0) continue;
    const Int128 part = Int128{std::min(holder->held[i], has[i])} * kPartsOfAgent / has[i];
    holder->part = std::max(holder->part, static_cast<std::int64_t>(part));
  }
  if (holder->held == Usage::Amounts{}) host.holders.erase(holder);
}

Money CostLedger::close(Duration end) {
  for (Host& host : hosts_) accrue(host, end);
  Money money = money_;
  money.idle = money.total = cost_of_time(money.monthly, end.ns);
  for (const Class& agents : classes_) {
    for (const auto& [role, used] : agents.used) {
      // Limit the payment, so that rounding cannot make the roles pay more than the total cost.
      const Int128 paid = std::min(cost_of_time(agents.price, used / kPartsOfAgent), money.idle);
      money.roles[role].total += paid;
      money.idle -= paid;
    }
  }
  return money;
}

}  // namespace meseta::planning
