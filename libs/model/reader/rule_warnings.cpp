#include "model/reader/rule_warnings.hpp"

#include <algorithm>
#include <map>

#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/job_terms.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/components/unwrap.hpp"

namespace meseta {

namespace {

bool depends_on_tasks(const Scenario& built) {
  const auto counts = [](const placement::Rules& one) {
    return !one.affinity.empty() || !one.anti_affinity.empty() || !one.spread.empty() ||
           !one.host_ports.empty();
  };
  return std::any_of(built.rules.begin(), built.rules.end(), counts) ||
         std::any_of(built.cluster.begin(), built.cluster.end(),
                     [](const AgentClass& one) { return one.terms.tasks_max.has_value(); });
}

void check_parallel_jobs(const scenario::Framework& from, const FrameworkSpec& framework,
                         const Scenario& built, const Building& building) {
  for (const std::uint32_t index : framework.trace->jobs) {
    const TraceJob& job = built.traces[framework.trace->trace].jobs[index];
    if (job.resources.empty() || unwrap(parse_resources(job.resources)).simple()) continue;
    return building.refuse(
        from, "trace",
        "job " + quote_input(job.name) + " needs " + quote_input(job.resources) +
            ", but parallel jobs can use only cpus, mem, disk and cards; expected start: apart");
  }
  if (!has_rules(built)) return;
  const JobRunner::Terms terms = job_terms(built, framework);
  if (terms.on_demand || terms.limits.empty() || !depends_on_tasks(built)) return;
  building.findings.warn(
      building.places.of(from, "trace"),
      "with a quota limit, parallel jobs ask for agents without regard to the rules that count "
      "tasks; they still obey these rules, but may wait even though there is free capacity");
}

void warn_of_shared_sets(const scenario::Scenario& from, const Scenario& built,
                         const Building& building) {
  const KindNames names(built);
  std::map<std::uint32_t, std::uint32_t> users;
  for (int i = 0; i < from.frameworks_size(); ++i) {
    const FrameworkSpec& framework = built.frameworks[static_cast<std::size_t>(i)];
    const std::uint32_t kind =
        framework.service ? names.kind(framework, framework.service->task.rules) : 0;
    if (kind == 0 || !built.rules[kind - 1].every_agent) continue;
    users[kind] += framework.count;
    if (users[kind] < 2) continue;
    building.findings.warn(building.places.of(from.frameworks(i), "service"),
                           "several services use the rule set " +
                               quote_input(built.rules[kind - 1].name) +
                               " with every_agent, but an agent runs only one task per such rule "
                               "set; expected a separate rule set for each service");
  }
}

// Warns about rules whose `per` names a property that no agent has. For example, such an
// anti-affinity rule forbids nothing.
void warn_of_unknown_places(const scenario::Scenario& from, const Scenario& built,
                            const Building& building) {
  const placement::RuleIndex rule_index = rule_index_of(layout_of({.cluster = built.cluster}));
  std::map<std::string, bool> known;
  const auto check = [&](const auto& rules) {
    for (const auto& rule : rules) {
      const auto [has, added] = known.try_emplace(rule.per(), false);
      for (std::uint32_t i = 0; added && !has->second && i < rule_index.layout().agents.size();
           ++i) {
        has->second = rule_index.property(i, rule.per()) != nullptr;
      }
      if (!added || has->second) continue;
      building.findings.warn(
          building.places.of(rule, "per"),
          "no agent has the property " + quote_input(rule.per()) +
              "; expected a label, an attribute, hostname, domain, region or zone");
    }
  };
  for (const scenario::Rules& rules : from.rules()) {
    check(rules.affinity());
    check(rules.anti_affinity());
    check(rules.spread());
  }
}

}  // namespace

void check_use_of_rules(const scenario::Scenario& from, const Scenario& built,
                        const Building& building) {
  const bool any = has_rules(built);
  for (int i = 0; i < from.frameworks_size(); ++i) {
    const FrameworkSpec& framework = built.frameworks[static_cast<std::size_t>(i)];
    if (starts_jobs_whole(framework))
      check_parallel_jobs(from.frameworks(i), framework, built, building);
    if (!any || framework.service || framework.batch || framework.trace) continue;
    building.findings.warn(building.places.of(from.frameworks(i), "policy"),
                           "a policy that creates its own tasks ignores placement rules, and the "
                           "rules of other frameworks do not count its tasks");
  }
  warn_of_shared_sets(from, built, building);
  if (built.imported_from.empty() && !built.rules.empty())
    warn_of_unknown_places(from, built, building);
}

}  // namespace meseta
