#include "planning/questions/failure_domains.hpp"

#include <functional>
#include <map>
#include <set>

#include "model/components/workloads.hpp"
#include "model/scenario/forms.hpp"
#include "text/flag_value.hpp"
#include "text/known_names.hpp"

namespace meseta::planning {

namespace {

constexpr const char* kDomainFlag = "--failure-domain";

// Puts agents with the same key into one failure domain. If `key_of` returns an empty string for a
// class, each agent of that class forms a domain of its own.
FailureDomains grouped_by(const Scenario& scenario, const std::string& kind,
                          const std::string& noun,
                          const std::function<std::string(const AgentClass&)>& key_of) {
  FailureDomains domains{.kind = kind, .noun = noun};
  std::map<std::string, std::size_t> known;
  std::uint32_t agent = 0;
  for (const AgentClass& agents : scenario.cluster) {
    const std::string key = key_of(agents);
    for (std::uint32_t i = 0; i < agents.count; ++i, ++agent) {
      if (key.empty()) {
        domains.list.push_back({agent_name(agents, i), {agent}});
        ++domains.alone;
        continue;
      }
      const auto [found, added] = known.try_emplace(key, domains.list.size());
      if (added) domains.list.push_back({key, {}});
      domains.list[found->second].agents.push_back(agent);
    }
  }
  return domains;
}

Result<FailureDomains> by_level(const Scenario& scenario, const std::string& kind,
                                std::size_t level) {
  const std::string noun = kind.starts_with("level:") ? "domain" : kind;
  FailureDomains domains = grouped_by(scenario, kind, noun, [level](const AgentClass& agents) {
    std::size_t end = 0;
    for (std::size_t i = 0; i < level && end != std::string::npos; ++i) {
      end = agents.domain.find('/', end + 1);
    }
    return agents.domain.substr(0, end);
  });
  if (domains.alone < domains.list.size()) return domains;
  return refuse(quoted_value(kDomainFlag, kind) +
                ": no agent has a domain; expected agent, class or attribute:NAME");
}

Result<FailureDomains> by_attribute(const Scenario& scenario, const std::string& kind,
                                    const std::string& name) {
  std::set<std::string> known;
  FailureDomains domains = grouped_by(scenario, kind, name, [&](const AgentClass& agents) {
    const Attributes attributes = agent_info(agents).attributes;
    for (const Attribute& one : attributes.list) known.insert(one.name.str());
    const Attribute* const found = attributes.find(name);
    return found == nullptr ? std::string() : to_string(*found);
  });
  if (domains.alone < domains.list.size()) return domains;
  return refuse(quoted_value(kDomainFlag, kind) + ": no agent has this attribute" +
                known_names(name, {known.begin(), known.end()}, "agents with attributes"));
}

}  // namespace

Result<FailureDomains> failure_domains(const Scenario& scenario,
                                       const std::optional<std::string>& kind) {
  if (!kind) {
    auto domains = by_level(scenario, "domain", kDomainPartsMax);
    if (domains && domains->list.size() - domains->alone > 1) return domains;
  }
  if (!kind || kind == "agent") {
    auto domains = grouped_by(scenario, "agent", "agent", [](const AgentClass&) { return ""; });
    domains.alone = 0;
    return domains;
  }
  if (kind == "class") {
    return grouped_by(scenario, *kind, *kind, [](const AgentClass& agents) { return agents.name; });
  }
  if (kind == "domain") return by_level(scenario, *kind, kDomainPartsMax);
  if (kind == "region") return by_level(scenario, *kind, 1);
  if (kind == "zone") return by_level(scenario, *kind, 2);
  const std::string value = kind->substr(kind->find(':') + 1);
  if (kind->starts_with("attribute:")) return by_attribute(scenario, *kind, value);
  if (kind->starts_with("level:")) {
    return parse_number(kDomainFlag, value, 1, kDomainPartsMax).and_then([&](std::uint64_t level) {
      return by_level(scenario, *kind, level);
    });
  }
  return invalid_value(kDomainFlag, *kind,
                       "domain, region, zone, level:N, attribute:NAME, class or agent");
}

}  // namespace meseta::planning
