// This file builds the `faults` section of a scenario.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/builders.hpp"
#include "model/scenario/external_kinds.hpp"
#include "model/scenario/fault_size.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

std::vector<std::string> domains_of(const std::vector<AgentClass>& cluster) {
  std::set<std::string> domains;
  for (const AgentClass& agents : cluster) {
    if (!agents.domain.empty()) domains.insert(agents.domain);
  }
  return {domains.begin(), domains.end()};
}

// Returns the names that an error message can suggest for the name `unknown`: the name of each
// class, and the name of each agent that has the same number as `unknown`. For example, `rak-0001`
// yields `rack` and `rack-0001`.
std::vector<std::string> suggested_names(const std::string& unknown,
                                         const std::vector<AgentClass>& cluster) {
  const std::size_t dash = unknown.rfind('-');
  std::vector<std::string> names;
  for (const AgentClass& agents : cluster) {
    names.push_back(agents.name);
    const std::string agent = dash == std::string::npos ? "" : agents.name + unknown.substr(dash);
    if (find_agent(agents, agent)) names.push_back(agent);
  }
  return names;
}

std::vector<std::string> names_of(const std::vector<FrameworkSpec>& frameworks) {
  std::vector<std::string> names;
  names.reserve(frameworks.size());
  for (const FrameworkSpec& framework : frameworks) names.push_back(framework.name);
  return names;
}

bool is_domain_of(const std::vector<AgentClass>& cluster, const std::string& domain) {
  return std::any_of(cluster.begin(), cluster.end(),
                     [&](const AgentClass& agents) { return in_domain(agents.domain, domain); });
}

bool has_agents(const std::vector<AgentClass>& cluster, const std::string& name) {
  return std::any_of(cluster.begin(), cluster.end(), [&](const AgentClass& agents) {
    return agents.name == name || find_agent(agents, name);
  });
}

bool has_framework(const std::vector<FrameworkSpec>& frameworks, const std::string& name) {
  return std::any_of(frameworks.begin(), frameworks.end(), [&](const FrameworkSpec& framework) {
    for (std::uint32_t i = 0; i < framework.count; ++i) {
      if (is_called(framework, i, name)) return true;
    }
    return false;
  });
}

bool has_master(std::uint32_t masters, const std::string& which) {
  if (which == FaultSpec::kLeader || which == FaultSpec::kAllMasters) return true;
  for (std::uint32_t i = 0; i < masters; ++i) {
    if (which == std::to_string(i)) return true;
  }
  return false;
}

void check_target(const scenario::Fault& from, const FaultSpec& fault, const Scenario& within,
                  const Building& building) {
  const std::string* const targets[] = {&fault.domain, &fault.agents, &fault.framework,
                                        &fault.master};
  const auto given = std::count_if(std::begin(targets), std::end(targets),
                                   [](const std::string* target) { return !target->empty(); });
  if (given != 1) {
    building.refuse(
        from, {},
        (given == 0 ? "the fault has no target; expected one"
                    : "the fault has " + std::to_string(given) + " targets; expected only one") +
            " of domain, agents, framework, master");
  } else if (!fault.domain.empty() && !is_domain_of(within.cluster, fault.domain)) {
    building.refuse(from, "domain",
                    "there are no agents in domain " + quote_input(fault.domain) +
                        known_names(fault.domain, domains_of(within.cluster),
                                    "an agent class with this domain in 'cluster'"));
  } else if (!fault.agents.empty() && !has_agents(within.cluster, fault.agents)) {
    building.refuse(from, "agents",
                    "no agents match " + quote_input(fault.agents) +
                        known_names(fault.agents, suggested_names(fault.agents, within.cluster),
                                    "an agent class defined in 'cluster'"));
  } else if (!fault.framework.empty() && !has_framework(within.frameworks, fault.framework)) {
    building.refuse(from, "framework",
                    "there is no framework " + quote_input(fault.framework) +
                        known_names(fault.framework, names_of(within.frameworks),
                                    "a framework defined in 'frameworks'"));
  } else if (!fault.master.empty() && !has_master(within.policy.masters, fault.master)) {
    building.refuse(from, "master",
                    "there is no master " + quote_input(fault.master) +
                        "; expected leader, all, or a number from 0 to " +
                        std::to_string(within.policy.masters - 1));
  }
}

std::vector<std::string> names_of_kinds() {
  std::vector<std::string> names;
  for (const FaultKind& kind : fault_kinds()) names.emplace_back(kind.name);
  return names;
}

std::string of_kind(const FaultKind& kind) {
  return "a fault of kind '" + std::string(kind.name) + "'";
}

std::string victims_of(const FaultKind& kind) {
  std::string words;
  const auto add = [&](FaultKind::Victims victim, const char* keys) {
    if (kind.hits(victim)) words += (words.empty() ? "" : ", ") + std::string(keys);
  };
  add(FaultKind::Agents, "domain, agents");
  add(FaultKind::Frameworks, "framework");
  add(FaultKind::Masters, "master");
  return words;
}

void check_victims(const scenario::Fault& from, const FaultKind& kind, const Building& building) {
  const auto check = [&](FaultKind::Victims victim, const std::string& name, const char* key) {
    if (name.empty() || kind.hits(victim)) return;
    building.refuse(
        from, key,
        of_kind(kind) + " does not take '" + key + "'; expected one of " + victims_of(kind));
  };
  check(FaultKind::Agents, from.domain(), "domain");
  check(FaultKind::Agents, from.agents(), "agents");
  check(FaultKind::Frameworks, from.framework(), "framework");
  check(FaultKind::Masters, from.master(), "master");
}

std::string size_description(const FaultKind& kind) {
  constexpr const char* kForms[] = {"no size", "a probability", "a duration", "an integer"};
  std::string form = kForms[static_cast<std::size_t>(kind.unit)];
  if (kind.unit == FaultKind::Unit::None) return form;
  return form + " from " + print_fault_size(kind, kind.size_min) + " to " +
         print_fault_size(kind, kind.size_max);
}

void read_size(const scenario::Fault& from, const FaultKind& kind, const Building& building,
               FaultSpec& fault) {
  if (kind.unit == FaultKind::Unit::None && from.size().empty()) return;
  const auto size = parse_fault_size(kind, from.size());
  if (size) {
    fault.size = *size;
  } else if (from.size().empty()) {
    building.refuse(from, {},
                    of_kind(kind) + " needs a size; expected size: " + size_description(kind));
  } else {
    building.refuse(from, "size",
                    "size is " + quote_input(from.size()) + "; expected " + size_description(kind) +
                        " for " + of_kind(kind));
  }
}

void read_end(const scenario::Fault& from, const FaultKind& kind, const Building& building,
              FaultSpec& fault) {
  if (from.has_for_()) fault.heal = nanoseconds(from.for_());
  if (kind.heals == FaultKind::Heals::AtOnce && fault.heal) {
    building.refuse(from, "for", of_kind(kind) + " has no duration; expected 'for' to be omitted");
  } else if (kind.heals == FaultKind::Heals::Certainly && !fault.heal) {
    building.refuse(from, {},
                    of_kind(kind) + " needs a duration; expected the key 'for', as in for: 30s");
  }
}

}  // namespace

FaultSpec build_fault(const scenario::Fault& from, const Scenario& within,
                      const Building& building) {
  FaultSpec fault{.at = nanoseconds(from.at()),
                  .domain = from.domain(),
                  .agents = from.agents(),
                  .framework = from.framework(),
                  .master = from.master()};
  const FaultKind* const kind = find_fault_kind(from.kind());
  if (find_external_kind(from.kind()) != nullptr) {
    building.refuse(
        from, "kind",
        "a fault of kind '" + from.kind() +
            "' applies only to external frameworks; expected this fault in external.faults");
    return fault;
  }
  if (kind == nullptr) {
    building.refuse(from, "kind",
                    "there is no fault of kind " + quote_input(from.kind()) +
                        known_names(from.kind(), names_of_kinds(), "a kind"));
    return fault;
  }
  fault.kind = kind->kind;
  check_target(from, fault, within, building);
  check_victims(from, *kind, building);
  read_end(from, *kind, building, fault);
  read_size(from, *kind, building, fault);
  return fault;
}

std::vector<FaultSpec> build_faults(const scenario::Scenario& from, const Scenario& within,
                                    const Building& building) {
  std::vector<FaultSpec> faults;
  for (const auto& fault : from.faults()) faults.push_back(build_fault(fault, within, building));
  return faults;
}

}  // namespace meseta
