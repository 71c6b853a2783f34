#include "planning/dry_run/image_settings.hpp"

#include <charconv>

#include "engine/allocator/quota_check.hpp"
#include "engine/base/number_text.hpp"

namespace meseta::planning {

namespace {

std::vector<Quantities::Amount> quota_amounts(const std::map<std::string, std::int64_t>& seen) {
  std::vector<Quantities::Amount> all;
  all.reserve(seen.size());
  for (const auto& [name, milli] : seen) all.push_back({ResourceName(name), Quantity{milli}});
  return all;
}

}  // namespace

void apply_master_flags(MasterFlags flags, bool shows_preemption, ClusterImage& into) {
  PreemptionOptions& preemption = into.options.preemption;
  AllocatorOptions& allocator = into.options.allocator;
  if (flags.empty()) {
    allocator.preemption = preemption.enabled = shows_preemption;
    into.hides_victims = !preemption.enabled;
    into.gaps.push_back(
        std::string(
            "the master's flags, which you are not allowed to see; preemption is assumed to be ") +
        (preemption.enabled ? "on" : "off"));
    return;
  }
  const auto read_span = [&](const std::string& name, Duration& to) {
    if (const auto ns = parse_duration(flags[name]); ns && *ns > 0) to = {*ns};
  };
  allocator.preemption = preemption.enabled = flags["preemption"] == "true";
  read_span("preemption_hold", preemption.hold);
  read_span("allocation_interval", allocator.interval);
  read_span("services_drain_timeout", into.drain_delay);
  const std::string compared = flags["preemption_agents_max"];
  std::from_chars(compared.data(), compared.data() + compared.size(), preemption.agents_max);
  allocator.filter_gpu_resources = flags["filter_gpu_resources"] != "false";
  allocator.max_offer = parse_max_offer(flags["max_offer"]).value_or(Limits());
  if (const auto smallest = parse_smallest_offers(flags["min_allocatable_resources"])) {
    allocator.smallest_offers = *smallest;
  }
  for (const std::string name :
       {"whitelist", "modules", "modules_dir", "max_executors_per_agent"}) {
    if (!flags[name].empty() && flags[name] != "*") into.gaps.push_back("the master's --" + name);
  }
}

Result<void> apply_master_roles(const MasterRoles& roles, ClusterImage& into) {
  if (!roles.other_quotas.empty())
    into.gaps.emplace_back("quotas for resources other than cpus, mem, disk and gpus");
  AllocatorOptions& allocator = into.options.allocator;
  for (const auto& [role, milli] : roles.weights) {
    if (milli != kWeightMilliDefault) allocator.weights.push_back({Text(role), milli});
  }
  for (const auto& [role, quota] : roles.quotas) {
    if (quota.empty()) continue;
    allocator.quotas.push_back({Text(role), quota_amounts(quota.guarantees),
                                quota_amounts(quota.limits), quota.lend, quota.priority,
                                quota.priority_max});
  }
  bool hidden = roles.hides_quotas;
  for (ImageFramework& framework : into.frameworks) {
    framework.pauses_lending = roles.lending_paused_by.contains(framework.id);
    for (const Text& role : framework.info.roles) {
      hidden = hidden || (role.view() != kEverybody && !roles.weights.contains(role.str()));
    }
  }
  if (hidden) {
    into.gaps.emplace_back("roles or quotas that you are not allowed to see");
    into.hides_victims = into.hides_victims || allocator.preemption;
  }
  if (!meseta::check(Quotas(), allocator.quotas, {})) {
    return refuse("the quotas that you can see depend on quotas that are hidden from you");
  }
  return {};
}

}  // namespace meseta::planning
