#include "planning/dry_run/present_settings.hpp"

#include <charconv>

#include "engine/allocator/quota_check.hpp"
#include "engine/base/number_text.hpp"
#include "planning/import/master_state.hpp"

namespace meseta::planning {

namespace {

// Only a master that preempts shows a priority of 0.
bool shows_preemption(Json state) {
  for (const Json framework : list_in(state, "frameworks")) {
    for (const Json task : list_in(framework, "tasks")) {
      if (integer_in(task, "priority") == 0 && !json_at(task, "priority_asked")) return true;
    }
  }
  return false;
}

std::vector<Quantities::Amount> quota_amounts(const std::map<std::string, std::int64_t>& seen) {
  std::vector<Quantities::Amount> all;
  all.reserve(seen.size());
  for (const auto& [name, milli] : seen) all.push_back({ResourceName(name), Quantity{milli}});
  return all;
}

}  // namespace

void read_present_flags(Json state, ClusterImage& into) {
  PreemptionOptions& preemption = into.options.preemption;
  AllocatorOptions& allocator = into.options.allocator;
  if (members_in(state, "flags").empty()) {
    allocator.preemption = preemption.enabled = shows_preemption(state);
    into.hides_victims = !preemption.enabled;
    into.gaps.push_back(
        std::string("the flags of the master, which you may not see; preemption is taken as ") +
        (preemption.enabled ? "on" : "off"));
    return;
  }
  const auto flag = [&](const std::string& name) { return text_in(state, "/flags/" + name); };
  const auto read_span = [&](const std::string& name, Duration& to) {
    if (const auto ns = parse_duration(flag(name)); ns && *ns > 0) to = {*ns};
  };
  allocator.preemption = preemption.enabled = flag("preemption") == "true";
  read_span("preemption_hold", preemption.hold);
  read_span("allocation_interval", allocator.interval);
  read_span("services_drain_timeout", into.drain_delay);
  const std::string compared = flag("preemption_agents_max");
  std::from_chars(compared.data(), compared.data() + compared.size(), preemption.agents_max);
  allocator.filter_gpu_resources = flag("filter_gpu_resources") != "false";
  allocator.max_offer = parse_max_offer(flag("max_offer")).value_or(Limits());
  if (const auto smallest = parse_smallest_offers(flag("min_allocatable_resources"))) {
    allocator.smallest_offers = *smallest;
  }
  for (const std::string name : {"whitelist", "modules", "modules_dir"}) {
    if (!flag(name).empty() && flag(name) != "*") into.gaps.push_back("the master's --" + name);
  }
}

Result<void> read_present_roles(Json roles, ClusterImage& into) {
  ClusterSnapshot seen;
  read_master_roles(roles, seen);
  if (seen.error) return refuse(seen.error->message);
  if (!seen.losses.empty()) into.gaps.emplace_back("quotas other than of cpus, mem, disk and gpus");
  AllocatorOptions& allocator = into.options.allocator;
  for (const auto& [role, milli] : seen.weights) {
    if (milli != kWeightMilliDefault) allocator.weights.push_back({Text(role), milli});
  }
  for (const auto& [role, quota] : seen.quotas) {
    if (quota.empty()) continue;
    allocator.quotas.push_back({Text(role), quota_amounts(quota.guarantees),
                                quota_amounts(quota.limits), quota.lend, quota.priority,
                                quota.priority_max});
  }
  bool hidden = false;
  for (const Json role : list_in(roles, "roles")) {
    hidden = hidden || !json_at(role, "quota");
    for (const Json pauser : list_in(role, "/quota/lending_paused_by")) {
      for (PresentFramework& framework : into.frameworks) {
        if (framework.id == text_in(pauser, "id")) framework.pauses_lending = true;
      }
    }
  }
  for (const PresentFramework& framework : into.frameworks) {
    for (const Text& role : framework.info.roles) {
      hidden = hidden || (role.view() != kEverybody && !seen.weights.contains(role.str()));
    }
  }
  if (hidden) {
    into.gaps.emplace_back("roles or quotas that you may not see");
    into.hides_victims = into.hides_victims || allocator.preemption;
  }
  if (!meseta::check(Quotas(), allocator.quotas, {})) {
    return refuse("the quotas that you may see depend on others");
  }
  return {};
}

void read_present_maintenance(Json schedule, ClusterImage& into) {
  MaintenanceScheduled record;
  for (const Json window : list_in(schedule, "windows")) {
    MaintenanceWindow& made = record.windows.emplace_back();
    made.unavailability = {
        Time{integer_in(window, "/unavailability/start/nanoseconds").value_or(0)},
        Duration{integer_in(window, "/unavailability/duration/nanoseconds").value_or(0)}};
    for (const Json machine : list_in(window, "machine_ids")) {
      made.machines.push_back({Text(text_in(machine, "hostname")), Text(text_in(machine, "ip"))});
    }
  }
  into.wishes.emplace_back(std::move(record));
}

}  // namespace meseta::planning
