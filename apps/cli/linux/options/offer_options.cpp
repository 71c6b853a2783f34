// This file defines the flags that decide what frameworks are offered. A flag has the same name as
// in Mesos if it has the same meaning.
#include <algorithm>
#include <string_view>

#include "cli/linux/options/option_flags.hpp"
#include "engine/allocator/exclusion.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/role.hpp"
#include "model/scenario/forms.hpp"
#include "modules/loader/modules.hpp"
#include "text/file.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::cli {

namespace {

using Options = Daemon::Options;

std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(separator), text.size());
    parts.push_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

// Parses one role weight, such as `eng=2`. Error messages begin with `name`.
Result<RoleWeight> parse_weight(const std::string& name, std::string_view text) {
  const std::string place = quoted_value(name, std::string(text));
  const std::size_t equals = std::min(text.find('='), text.size());
  const std::string_view role = text.substr(0, equals);
  if (const auto valid = validate_role(role); !valid) {
    return refuse(place + ": " + valid.error().message);
  }
  const auto milli = parse_thousandths(text.substr(std::min(equals + 1, text.size())));
  if (!milli || *milli < kWeightMilliMin || *milli > kWeightMilliMax) {
    return refuse(place + ": expected ROLE=N with N from 0.001 to 1048.576, such as eng=2");
  }
  return RoleWeight{Text(role), *milli};
}

Result<void> read_weights(const std::string& text, Options& to) {
  auto weights = parse_weights("--weights", text);
  TRY(weights);
  for (const RoleWeight& one : *weights) {
    if (const auto listed = to.roles.check(one.role); !listed)
      return refuse("--weights: " + listed.error().message);
  }
  to.policy.allocator.weights = *std::move(weights);
  return {};
}

Result<void> read_listed_roles(const std::string& text, Options& to) {
  to.roles = {};
  for (const std::string_view role : split(text, ',')) {
    if (role.empty()) continue;
    if (const auto valid = validate_role(role); !valid)
      return refuse("--roles: " + valid.error().message);
    to.roles.names.insert({Text(role), Text("*")});
  }
  return {};
}

Result<std::vector<Text>> hostnames_in(const std::string& path) {
  const auto text = DiskFiles().read(path);
  TRY(text);
  std::vector<Text> hostnames;
  for (std::string_view line : split(*text, '\n')) {
    const std::size_t begin = std::min(line.find_first_not_of(" \t\r"), line.size());
    line = line.substr(begin, line.find_last_not_of(" \t\r") + 1 - begin);
    if (!line.empty()) hostnames.emplace_back(line);
  }
  if (hostnames.size() <= kWhitelistMax) return hostnames;
  return refuse("too many hostnames; expected at most " + std::to_string(kWhitelistMax));
}

Result<void> read_executors_max(const std::string& text, Options& to) {
  const auto count = parse_number("--max-executors-per-agent", text, 0, UINT32_MAX);
  TRY(count);
  to.policy.executors_per_agent_max = static_cast<std::uint32_t>(*count);
  return {};
}

std::string show_executors_max(const Options& options) {
  const std::optional<std::uint32_t> count = options.policy.executors_per_agent_max;
  return count ? std::to_string(*count) : "";
}

Result<void> read_whitelist(const std::string& value, Options& to) {
  to.policy.allocator.whitelist.reset();
  to.whitelist = {};
  if (value == "*") return {};
  const std::string path = value.starts_with("file://") ? value.substr(7) : value;
  to.whitelist = [path] { return hostnames_in(path); };
  return store("--whitelist", to.whitelist(), to.policy.allocator.whitelist.emplace());
}

Result<void> read_excluded_names(const std::string& text, Options& to) {
  std::vector<ResourceName> names;
  for (const std::string_view part : split(text, ',')) {
    const auto name = parse_resource_name(part);
    if (!name) return refuse("--fair-sharing-excluded-resource-names: " + name.error().message);
    names.push_back(*name);
  }
  to.policy.allocator.excluded_names = std::move(names);
  return {};
}

Result<void> read_allocation_policy(const std::string& text, Options& to) {
  if (const auto policy = process_modules().check_policy(text); !policy) {
    return refuse("--allocation-policy: " + policy.error().message);
  }
  to.policy.allocator.policy = Text(text);
  to.policy.allocator.policy_maker = process_modules().policy_maker(text);
  return {};
}

Result<void> read_smallest_offers(const std::string& text, Options& to) {
  return store(quoted_value("--min-allocatable-resources", text), parse_smallest_offers(text),
               to.policy.allocator.smallest_offers);
}

std::string show_smallest_offers(const Options& options) {
  std::string text;
  for (const Quantities& amounts : options.policy.allocator.smallest_offers) {
    text += (text.empty() ? "" : "|") + to_string(amounts);
  }
  return text;
}

Result<void> read_max_offer(const std::string& text, Options& to) {
  return store(quoted_value("--max-offer", text), parse_max_offer(text),
               to.policy.allocator.max_offer);
}

Duration& allocation_interval(Options& o) { return o.policy.allocator.interval; }
std::optional<Duration>& offer_timeout(Options& o) { return o.policy.offer_timeout; }
bool& filter_gpus(Options& o) { return o.policy.allocator.filter_gpu_resources; }
std::int64_t& regex_memory(Options& o) { return o.regexes.memory_bytes_max; }
std::uint32_t& regex_size(Options& o) { return o.regexes.program_size_max; }

OptionFlags allocation_options() {
  return {
      duration_flag(
          "allocation-interval",
          "Interval between regular rounds of offers. Released resources are offered sooner.",
          allocation_interval, {milliseconds(1), hours(1)}),
      parsed_flag({.name = "allocation-policy",
                   .value = "NAME",
                   .help = "Allocation policy: drf (dominant resource fairness), random, a "
                           "FILE.lua, or the name of a module."},
                  read_allocation_policy,
                  [](const Options& o) { return o.policy.allocator.policy.str(); }),
      parsed_flag({.name = "roles",
                   .value = "ROLE,...",
                   .help = "Allowed roles, besides *. Only these roles can be used by frameworks "
                           "or be given a weight or a quota.",
                   .standard = "any role"},
                  read_listed_roles, show_nothing),
      parsed_flag(
          {.name = "weights",
           .value = "ROLE=N,...",
           .help =
               "Role weights. A role with weight 2 gets twice the share of a role with weight 1.",
           .range = "0.001 to 1048.576",
           .standard = "1 for each role"},
          read_weights, show_nothing),
      parsed_flag({.name = "fair-sharing-excluded-resource-names",
                   .value = "NAME,...",
                   .help = "Resources that do not count towards the share of a role or framework.",
                   .standard = "none"},
                  read_excluded_names, show_nothing),
  };
}

OptionFlags single_offer_options() {
  return {
      parsed_flag({.name = "min-allocatable-resources",
                   .value = "TEXT",
                   .help = "Minimum resources in an offer, as alternatives separated by '|'. This "
                           "does not apply to a framework that sets its own minimum or has a "
                           "demand. mem and disk are in MB."},
                  read_smallest_offers, show_smallest_offers),
      parsed_flag({.name = "max-offer",
                   .value = std::string(kEntries),
                   .help = "Largest offer of resources that are neither reserved nor revocable, "
                           "such as 'cpus:8;mem:16384'. mem and disk are in MB.",
                   .standard = "no limit"},
                  read_max_offer, show_nothing),
      parsed_flag({.name = "max-executors-per-agent",
                   .value = "N",
                   .help = "Number of executors at which an agent is no longer offered. Tasks with "
                           "a command do not count.",
                   .range = "0 to 4294967295",
                   .standard = "no limit"},
                  read_executors_max, show_executors_max),
      duration_flag("offer-timeout", "Time after which an unanswered offer is rescinded.",
                    offer_timeout, {milliseconds(1), days(365)},
                    "never, or 5m if there are rate limits"),
      bool_flag("filter-gpu-resources",
                "Offer agents with GPUs only to frameworks with the capability GPU_RESOURCES.",
                filter_gpus),
      {{.name = "whitelist",
        .value = "FILE",
        .help = "File with the hostnames of agents to offer, one per line. It is read again every "
                "5 seconds.",
        .standard = "offer all agents"},
       read_whitelist,
       show_nothing},
      bytes_flag("offer-constraints-re2-max-mem",
                 "Maximum memory for a regular expression in offer constraints.", regex_memory,
                 {1, std::uint64_t{1} << 30U}),
      count_flag("offer-constraints-re2-max-program-size",
                 "Maximum number of instructions in a regular expression in offer constraints.",
                 regex_size, {1, 1'000'000}),
  };
}

}  // namespace

Result<std::vector<RoleWeight>> parse_weights(const std::string& name, const std::string& text) {
  std::vector<RoleWeight> weights;
  for (const std::string_view part : split(text, ',')) {
    auto weight = parse_weight(name, part);
    TRY(weight);
    const bool again = std::any_of(weights.begin(), weights.end(), [&](const RoleWeight& known) {
      return known.role == weight->role;
    });
    if (again) return refuse(name + ": role '" + weight->role.str() + "' is given twice");
    weights.push_back(*std::move(weight));
  }
  return weights;
}

OptionFlags offer_options() {
  return in_group("Offers", joined({allocation_options(), single_offer_options()}));
}

}  // namespace meseta::cli
