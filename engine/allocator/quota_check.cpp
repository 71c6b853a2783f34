#include "engine/allocator/quota_check.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

using Amounts = std::vector<Quantities::Amount>;

constexpr std::string_view kGuarantees = "guarantees";
constexpr std::string_view kLimits = "limits";

std::unexpected<Refusal> refuse_quota(const Text& role, std::string_view field,
                                      const std::string& why) {
  return refuse("quota of role " + quote_input(role.view()) + ", " + std::string(field) + ": " +
                why);
}

std::string amount_of(const ResourceName& name, Quantity quantity) {
  return std::string(name.view()) + ":" + to_string(quantity);
}

// Returns a message that says why the amount is invalid in a quota, or an empty string if it is
// valid.
std::string problem_of(const Quantities::Amount& amount) {
  if (!amount.name.is_known()) {
    if (auto name = parse_resource_name(amount.name.view()); !name) return name.error().message;
  }
  if (amount.name.is(KnownName::Ports) || amount.name.is(KnownName::EphemeralPorts)) {
    return quote_input(amount.name.view()) +
           " cannot have a quota; expected a scalar resource such as cpus";
  }
  if (amount.quantity < Quantity{} || amount.quantity > kQuantityMax) {
    return std::string(amount.name.view()) + " is " + to_string(amount.quantity) +
           "; expected 0 to " + to_string(kQuantityMax);
  }
  return {};
}

// Returns a message about the first amount in `a` that exceeds `bound(name)`, or an empty string if
// no amount does. `what` names the bound in the message.
template <class Bound>
std::string excess_message(const Quantities& a, std::string_view what, Bound&& bound) {
  std::string why;
  a.for_each([&](const ResourceName& name, Quantity quantity) {
    const Quantity most = bound(name);
    if (!why.empty() || quantity <= most) return;
    why =
        amount_of(name, quantity) + " exceeds " + std::string(what) + " (" + to_string(most) + ")";
  });
  return why;
}

std::string excess_message(const Quantities& a, const Limits& limits, std::string_view what) {
  return excess_message(a, what, [&](const ResourceName& name) { return limits.get(name); });
}

// Computes and checks the sums of effective guarantees over the role tree. It works on a copy of
// the current quotas, to which set() applies the new quotas.
class Sums {
 public:
  explicit Sums(const Quotas& quotas) {
    quotas.for_each([&](const Text& role, const Quota& quota) { quotas_[role] = quota; });
  }

  void set(const Text& role, Quota quota) {
    if (quota.empty()) {
      quotas_.erase(role);
    } else {
      quotas_[role] = std::move(quota);
    }
  }

  // Adds up the guarantees and checks them. Roles are visited in reverse order of their names, so
  // that sub-roles come before their parents. `blame(role)` must return the role that an error
  // message names when the check of `role` fails.
  template <class Blame>
  Result<void> add_up(Blame&& blame) {
    for (auto quota = quotas_.rbegin(); quota != quotas_.rend(); ++quota) {
      const Text& role = quota->first;
      TRY(add(role, quota->second, blame));
    }
    return {};
  }

  // Returns the sum of the effective guarantees of all top-level roles. Call add_up() first.
  [[nodiscard]] const Quantities& all() { return below_[Text()]; }

 private:
  template <class Blame>
  Result<void> add(const Text& role, const Quota& quota, Blame&& blame) {
    const std::string there = " of role " + quote_input(role.view());
    const Quantities children = below_[role];
    // For each resource, the effective guarantee is the role's own guarantee, or else the sum over
    // its children.
    Quantities effective = quota.guarantee;
    std::string why;
    children.for_each([&](const ResourceName& name, Quantity sum) {
      const Quantity own = quota.guarantee.get(name);
      if (own == Quantity{}) effective.set(name, sum);
      if (own == Quantity{} || sum <= own || !why.empty()) return;
      why = "the roles below " + quote_input(role.view()) + " have " + amount_of(name, sum) +
            " in all, which exceeds the guarantee" + there + " (" + to_string(own) + ")";
    });
    if (!why.empty()) return refuse_quota(blame(role), kGuarantees, why);
    why = excess_message(effective, quota.limits, "the limit" + there);
    if (!why.empty()) {
      // read_quota() has checked the role's own guarantee against its limit. So the sum of the
      // sub-roles' guarantees exceeds the limit, and either one of those guarantees or the limit is
      // to blame.
      const Text& blamed = blame(role);
      return refuse_quota(blamed, blamed == role ? kLimits : kGuarantees, why);
    }
    const Text above = next_above(role);
    if (!below_[above].addable(effective)) {
      return refuse_quota(
          blame(above), kGuarantees,
          "the guarantees of all roles exceed " + to_string(kQuantityMax) + " of a resource");
    }
    below_[above] += effective;
    return {};
  }

  // Returns the nearest ancestor of `role` that has a quota, or an empty text if there is none.
  [[nodiscard]] Text next_above(const Text& role) const {
    std::string_view above = parent(role.view());
    while (!above.empty() && quotas_.count(Text(above)) == 0) above = parent(above);
    return Text(above);
  }

  std::map<Text, Quota> quotas_;
  std::map<Text, Quantities> below_;
};

// Returns the role of a new quota that can have caused an error at `role`: `role` itself, or a role
// below it. An empty `role` means the root. Such a new quota always exists, because the previous
// quotas were valid.
const Text& role_to_blame(const std::vector<QuotaConfig>& configs, const Text& role) {
  const QuotaConfig* found = &configs.front();
  for (const QuotaConfig& config : configs) {
    if (config.role == role) return config.role;
    const bool below = role.empty() || is_ancestor(role.view(), config.role.view());
    if (below && !config.guarantees.empty()) found = &config;
  }
  return found->role;
}

Result<void> check_limits(const Quotas& quotas, const Text& role, const Limits& limits) {
  const Quota* const found = quotas.find(role);
  const Limits before = found == nullptr ? Limits() : found->limits;
  Limits lowered;
  limits.for_each([&](const ResourceName& name, Quantity limit) {
    if (limit < before.get(name)) lowered.set(name, limit);
  });
  const std::string why = excess_message(quotas.consumed(role), lowered, "the limit");
  if (!why.empty()) return refuse_quota(role, kLimits, "the role's consumed " + why);
  return {};
}

Result<void> check_capacity(const Quotas& quotas, const Quantities& after,
                            const Quantities& capacity, const Text& blamed) {
  Sums before(quotas);
  const auto added = before.add_up([](const Text& role) -> const Text& { return role; });
  const Quantities sum = added ? before.all() : Quantities{};
  const Quantities most = sum.max(capacity);
  const std::string why = excess_message(after, "the capacity", [&](const ResourceName& name) {
    return after.get(name) > most.get(name) ? capacity.get(name) : kQuantityMax;
  });
  if (!why.empty())
    return refuse_quota(blamed, kGuarantees, "the sum of all guarantees is too high: " + why);
  return {};
}

}  // namespace

Result<void> validate_amounts(const Amounts& amounts) {
  if (amounts.size() > kQuotaNamesMax) {
    return refuse(std::to_string(amounts.size()) + " resources are too many; at most " +
                  std::to_string(kQuotaNamesMax));
  }
  for (auto amount = amounts.begin(); amount != amounts.end(); ++amount) {
    if (const std::string fault = problem_of(*amount); !fault.empty()) return refuse(fault);
    if (std::any_of(amounts.begin(), amount,
                    [&](const Quantities::Amount& a) { return a.name == amount->name; })) {
      return refuse(quote_input(amount->name.view()) + " is listed twice; expected it once");
    }
  }
  return {};
}

Result<Quota> read_quota(const QuotaConfig& config) {
  const std::string_view role = config.role.view();
  if (auto valid = validate_role(role); !valid) {
    return refuse("quota, role: " + valid.error().message);
  }
  if (role == kEverybody)
    return refuse("quota, role: " + quote_input(role) +
                  " cannot have a quota; expected another role");
  for (const auto& [field, amounts] :
       {std::pair(kGuarantees, &config.guarantees), std::pair(kLimits, &config.limits)}) {
    if (const auto valid = validate_amounts(*amounts); !valid)
      return refuse_quota(config.role, field, valid.error().message);
  }
  auto ranked = validate_priority("priority", config.priority);
  if (ranked) ranked = validate_priority("priority_max", config.priority_max);
  if (!ranked) return refuse("quota of role " + quote_input(role) + ", " + ranked.error().message);
  if (config.priority && config.priority_max && *config.priority > *config.priority_max) {
    return refuse_quota(config.role, "priority",
                        std::to_string(*config.priority) +
                            " is more than priority_max; expected at most " +
                            std::to_string(*config.priority_max));
  }
  if (config.lend && config.guarantees.empty()) {
    return refuse_quota(config.role, "lend", "the role has no guarantees to lend; give it some");
  }
  Quota quota{
      .lend = config.lend, .priority = config.priority, .priority_max = config.priority_max};
  for (const Quantities::Amount& amount : config.guarantees) {
    quota.guarantee.set(amount.name, amount.quantity);
  }
  for (const Quantities::Amount& amount : config.limits) {
    quota.limits.set(amount.name, amount.quantity);
  }
  const std::string why = excess_message(quota.guarantee, quota.limits, "the limit");
  if (!why.empty()) return refuse_quota(config.role, kGuarantees, why);
  return quota;
}

namespace {

// Returns the quotas in `configs`, converted to Quota, or an error if they are invalid.
Result<std::vector<Quota>> checked(const Quotas& quotas, const std::vector<QuotaConfig>& configs,
                                   const QuotaCheck& given) {
  if (configs.size() > kQuotaConfigsMax) {
    return refuse("quotas: " + std::to_string(configs.size()) + " entries are too many; at most " +
                  std::to_string(kQuotaConfigsMax));
  }
  std::vector<Quota> wanted;
  if (configs.empty()) return wanted;
  Sums sums(quotas);
  std::vector<Text> roles;
  for (const QuotaConfig& config : configs) {
    auto quota = read_quota(config);
    if (!quota) return refuse(std::move(quota.error().message));
    if (!given.forced) {
      auto valid = check_limits(quotas, config.role, quota->limits);
      if (!valid) return std::unexpected(std::move(valid.error()));
    }
    sums.set(config.role, *quota);
    wanted.push_back(*std::move(quota));
    roles.push_back(config.role);
  }
  std::sort(roles.begin(), roles.end());
  if (const auto twice = std::adjacent_find(roles.begin(), roles.end()); twice != roles.end()) {
    return refuse("quota, role: " + quote_input(twice->view()) +
                  " is listed twice; expected it once");
  }
  const auto blame = [&](const Text& role) { return role_to_blame(configs, role); };
  auto valid = sums.add_up(blame);
  if (valid && !given.forced && given.capacity != nullptr) {
    valid = check_capacity(quotas, sums.all(), *given.capacity, blame(Text()));
  }
  if (!valid) return std::unexpected(std::move(valid.error()));
  return wanted;
}

}  // namespace

Result<void> check(const Quotas& quotas, const std::vector<QuotaConfig>& configs,
                   const QuotaCheck& given) {
  if (auto wanted = checked(quotas, configs, given); !wanted) {
    return std::unexpected(std::move(wanted.error()));
  }
  return {};
}

Result<void> configure(Quotas& quotas, const std::vector<QuotaConfig>& configs,
                       const QuotaCheck& given) {
  auto wanted = checked(quotas, configs, given);
  if (!wanted) return std::unexpected(std::move(wanted.error()));
  // Remove the old quotas of all these roles first. Otherwise an intermediate mix of old and new
  // quotas could have a sum above kQuantityMax.
  for (const QuotaConfig& config : configs) quotas.set(config.role, {});
  for (std::size_t i = 0; i < configs.size(); ++i) {
    quotas.set(configs[i].role, std::move((*wanted)[i]));
  }
  return {};
}

}  // namespace meseta
