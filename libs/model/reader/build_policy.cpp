// This file builds the `network` and `policy` sections of a scenario.
#include <google/protobuf/descriptor.h>

#include <algorithm>

#include "engine/allocator/options.hpp"
#include "engine/allocator/team_books.hpp"
#include "engine/authorizer/acls_json.hpp"
#include "engine/authorizer/old_acl_fields.hpp"
#include "engine/authorizer/validation.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "engine/limiter/rate_limits.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/builders.hpp"
#include "model/reader/resource_texts.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

int kinds_given(const scenario::Distribution& from) {
  return int{from.has_fixed()} + int{from.has_min() || from.has_max()} +
         int{from.has_exponential()} + int{from.has_lognormal()} + int{from.empirical_size() > 0};
}

void build_table(const scenario::Distribution& from, Distribution& distribution,
                 const Building& building) {
  std::uint64_t sum = 0;
  for (const auto& row : from.empirical()) {
    distribution.values.push_back({.value = nanoseconds(row.value()), .weight = row.weight()});
    sum += row.weight();
  }
  if (sum > UINT32_MAX) {
    building.refuse(
        from, "empirical",
        "the weights add up to " + std::to_string(sum) + "; expected at most 4294967295");
  }
}

void check_role(const scenario::Policy& from, const google::protobuf::Message& at,
                const std::string& role, const Building& building) {
  const auto& roles = from.roles();
  if (roles.empty() || role == "*") return;
  if (std::find(roles.begin(), roles.end(), role) != roles.end()) return;
  building.refuse(at, "role",
                  "role " + quote_input(role) + " is not in policy.roles" +
                      known_names(role, {roles.begin(), roles.end()}, "any"));
}

// Appends "; expected ..." to `error` unless the error already says what was expected, as most
// errors of the engine do.
std::string with_expected(const std::string& error, const std::string& expected) {
  return error.find("; expected ") == std::string::npos ? error + "; expected " + expected : error;
}

void build_max_offer(const scenario::Policy& from, PolicySpec& spec, const Building& building) {
  spec.max_offer = from.max_offer();
  const Result<Limits> most = parse_max_offer(from.max_offer());
  if (!most) {
    return building.refuse(
        from, "max_offer",
        "max_offer is " + quote_input(from.max_offer()) + ": " +
            with_expected(most.error().message, "resources such as cpus:4;mem:8192"));
  }
  const auto smallest = parse_smallest_offers(from.min_allocatable_resources());
  if (!smallest) return;  // This error is reported for the field `min_allocatable_resources`.
  const auto fits = [&](const Quantities& wanted) { return most->cap(wanted) == wanted; };
  if (std::any_of(smallest->begin(), smallest->end(), fits)) return;
  building.refuse(from, "max_offer",
                  "max_offer is " + quote_input(from.max_offer()) +
                      ", less than the smallest offer; expected at least one of " +
                      quote_input(from.min_allocatable_resources()) +
                      " (min_allocatable_resources)");
}

// Parses a list of amounts such as `cpus:10;mem:0`. Each amount is parsed separately, because
// Quantities would drop an amount of 0, and a limit of 0 matters. A name that appears twice is kept
// here, and is refused when the quota is validated.
std::vector<Quantities::Amount> build_quota_amounts(const google::protobuf::Message& from,
                                                    std::string_view field, std::string_view text,
                                                    const Building& building) {
  std::vector<Quantities::Amount> amounts;
  for (std::string_view left = text; !left.empty();) {
    const std::string_view part = left.substr(0, left.find(';'));
    left.remove_prefix(std::min(left.size(), part.size() + 1));
    const Result<Quantities> amount = parse_quantities(part);
    if (!amount || part.empty()) {
      building.refuse(from, field,
                      std::string(field) + " is " + quote_input(std::string(text)) +
                          "; expected resources such as cpus:10;mem:65536");
      return amounts;
    }
    const ResourceName name(part.substr(0, part.find(':')));
    amounts.push_back({name, amount->get(name)});
  }
  return amounts;
}

void build_quotas(const scenario::Policy& from, PolicySpec& spec, const Building& building) {
  for (const scenario::Policy::Quota& quota : from.quotas()) {
    check_role(from, quota, quota.role(), building);
    spec.quotas.push_back(
        {.role = Text(quota.role()),
         .guarantees = build_quota_amounts(quota, "guarantees", quota.guarantees(), building),
         .limits = build_quota_amounts(quota, "limits", quota.limits(), building),
         .lend = quota.lend()});
    QuotaConfig& config = spec.quotas.back();
    if (quota.has_priority()) config.priority = static_cast<Priority>(quota.priority());
    if (quota.has_priority_max()) config.priority_max = static_cast<Priority>(quota.priority_max());
    if (quota.lend() && !from.preemption()) {
      building.refuse(
          quota, "lend",
          "a loan can be taken back only by preemption; expected preemption: true in the policy");
    }
  }
  if (const auto valid = check(Quotas(), spec.quotas, {}); !valid) {
    building.refuse(from, "quotas", with_expected(valid.error().message, "consistent quotas"));
  }
}

void build_teams(const scenario::Policy& from, PolicySpec& spec, const Building& building) {
  for (const scenario::Policy::Team& team : from.teams()) {
    spec.teams.push_back({.name = Text(team.principal()),
                          .principals = {Text(team.principal())},
                          .limits = build_quota_amounts(team, "limits", team.limits(), building)});
  }
  if (const auto valid = validate_teams(spec.teams); !valid)
    building.refuse(from, "teams", with_expected(valid.error().message, "valid limits"));
}

// Parses `text`, which has the format of a Mesos flag, into `target`. The parser's errors mention
// columns of the JSON text, which may not match the scenario file, so the column is removed from
// the message.
template <class Form>
void parse_flag_field(const scenario::Policy& from, const char* field, const std::string& text,
                      Result<Form> (*parse)(std::string_view), Form& target,
                      const Building& building) {
  if (text.empty()) return;
  Result<Form> read = parse(text);
  if (read) {
    target = std::move(*read);
    return;
  }
  const std::string why = split_column(read.error().message).second;
  building.refuse(from, field,
                  with_expected((why.starts_with(field) ? "" : std::string(field) + ": ") + why,
                                "a value in the format of the Mesos flag"));
}

Result<Acls> parse_acls(std::string_view text) {
  Result<Acls> acls = parse_acls_json(text);
  if (!acls) return acls;
  TRY(validate_acls(*acls, {}));
  return acls;
}

void build_acls(const scenario::Policy& from, PolicySpec& spec, const Building& building) {
  parse_flag_field(from, "acls", from.acls(), parse_acls, spec.acls, building);
  for (const std::string& old : old_acl_fields(from.acls())) {
    building.findings.warn(building.places.of(from, "acls"), split_column(old).second);
  }
}

}  // namespace

Distribution build_distribution(const scenario::Distribution& from, const Building& building) {
  Distribution distribution;
  if (const int given = kinds_given(from); given != 1) {
    building.refuse(
        from, {},
        (given == 0 ? "the distribution is empty; expected one"
                    : "there are " + std::to_string(given) + " distributions; expected only one") +
            " of fixed, min with max, exponential, lognormal, empirical");
    return distribution;
  }
  if (from.has_min() != from.has_max()) {
    const std::string given = from.has_min() ? "min" : "max";
    building.refuse(from, given, given + " cannot be used on its own; expected both min and max");
    return distribution;
  }
  if (from.has_fixed()) return Distribution::fixed(nanoseconds(from.fixed()));
  if (from.has_min()) {
    if (from.max() < from.min()) {
      building.refuse(from, "max",
                      "max is '" + print_duration(from.max()) +
                          "', less than min; expected at least " + print_duration(from.min()));
    }
    return Distribution::uniform(nanoseconds(from.min()), nanoseconds(from.max()));
  }
  if (from.has_exponential()) {
    distribution.kind = Distribution::Kind::Exponential;
    distribution.base = nanoseconds(from.exponential().base());
    distribution.center = nanoseconds(from.exponential().mean());
  } else if (from.has_lognormal()) {
    distribution.kind = Distribution::Kind::Lognormal;
    distribution.base = nanoseconds(from.lognormal().base());
    distribution.center = nanoseconds(from.lognormal().median());
    distribution.sigma_milli = from.lognormal().sigma();
  } else {
    distribution.kind = Distribution::Kind::Empirical;
    build_table(from, distribution, building);
  }
  return distribution;
}

NetworkSpec build_network(const scenario::Network& from, const Building& building) {
  NetworkSpec spec;
  if (from.has_latency()) spec.latency = build_distribution(from.latency(), building);
  spec.session_breaks_per_hour_milli = from.session_breaks_per_hour();
  spec.break_detected_within = nanoseconds(from.break_detected_within());
  spec.clock_offset_max = nanoseconds(from.clocks().offset_max());
  spec.clock_drift_ppm_max = from.clocks().drift_ppm_max();
  return spec;
}

PolicySpec build_policy(const scenario::Policy& from, const Building& building) {
  PolicySpec spec;
  spec.masters = from.masters();
  spec.allocation_interval = nanoseconds(from.allocation_interval());
  spec.allocation_batch.reset();
  if (from.offers_on_release()) spec.allocation_batch = nanoseconds(from.allocation_batch());
  if (from.has_offer_timeout()) spec.offer_timeout = nanoseconds(from.offer_timeout());
  spec.min_allocatable_resources = from.min_allocatable_resources();
  spec.agent_ping_timeout = nanoseconds(from.agent_ping_timeout());
  spec.max_agent_ping_timeouts = from.max_agent_ping_timeouts();
  spec.agent_reregister_timeout = nanoseconds(from.agent_reregister_timeout());
  spec.recovery_agent_removals_per_million = from.recovery_agent_removal_limit();
  if (from.has_agent_removal_interval()) {
    spec.agent_removal_interval = nanoseconds(from.agent_removal_interval());
  }
  spec.preemption = {.enabled = from.preemption(),
                     .grace_max = nanoseconds(from.preemption_grace_max()),
                     .hold = nanoseconds(from.preemption_hold()),
                     .recovery = nanoseconds(from.preemption_recovery()),
                     .agents_max = from.preemption_agents_max()};
  spec.roles.assign(from.roles().begin(), from.roles().end());
  spec.fair_sharing_excluded_resource_names.assign(
      from.fair_sharing_excluded_resource_names().begin(),
      from.fair_sharing_excluded_resource_names().end());
  spec.filter_gpu_resources = from.filter_gpu_resources();
  spec.domain = from.domain();
  if (building.places.given(from, "whitelist")) {
    spec.whitelist.emplace(from.whitelist().begin(), from.whitelist().end());
  }
  build_max_offer(from, spec, building);
  build_quotas(from, spec, building);
  build_teams(from, spec, building);
  parse_flag_field(from, "rate_limits", from.rate_limits(), parse_rate_limits_json,
                   spec.rate_limits, building);
  build_acls(from, spec, building);
  for (const auto& weight : from.weights()) {
    spec.weights.push_back({.role = Text(weight.role()), .weight_milli = weight.weight()});
    check_role(from, weight, weight.role(), building);
    const auto twice = std::count_if(from.weights().begin(), from.weights().end(),
                                     [&](const auto& w) { return w.role() == weight.role(); });
    if (twice > 1) {
      building.refuse(weight, "role",
                      "role " + quote_input(weight.role()) + " has " + std::to_string(twice) +
                          " weights; expected one");
    }
  }
  std::sort(spec.weights.begin(), spec.weights.end(),
            [](const RoleWeight& a, const RoleWeight& b) { return a.role < b.role; });
  return spec;
}

}  // namespace meseta
