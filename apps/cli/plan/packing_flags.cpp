#include "cli/plan/packing_flags.hpp"

#include <utility>

#include "cli/plan/question_flags.hpp"
#include "engine/base/try.hpp"
#include "planning/questions/agent_selection.hpp"

namespace meseta::cli {

std::vector<Flag> packed_plan_flags() {
  return {
      {.name = "keep",
       .value = "A,B",
       .help =
           "Agents or classes to keep, along with their tasks. The wildcards * and ? are allowed.",
       .repeatable = true},
      {.name = "failure-domain",
       .value = "KIND",
       .help = "Keep enough free capacity to lose any one failure domain of this kind: domain, "
               "region, zone, level:N, attribute:NAME, class, agent or none.",
       .standard = "domain if there are several domains, otherwise agent"},
      {.name = "effort",
       .value = "N",
       .help = "Multiplier for the number of steps that the search may take.",
       .range = "1 to 100",
       .standard = "1"},
      planning::StateSource::flag()};
}

Result<planning::Selection> read_kept_agents(const Scenario& scenario, const Flags& flags) {
  return planning::agents_matching(scenario, listed_values(flags, "keep"), {}, "--keep");
}

Result<planning::PackedPlan> read_packed_plan(const planning::Question& question,
                                              const Flags& flags, bool with_empty_classes) {
  const Scenario& scenario = question.plan.scenario;
  const auto kept = read_kept_agents(scenario, flags);
  TRY(kept);
  const auto domains =
      planning::DomainRule::read(scenario, flags.get("failure-domain"), with_empty_classes);
  TRY(domains);
  const auto effort = parse_number("--effort", flags.get("effort").value_or("1"), 1, 100);
  TRY(effort);
  auto source = planning::StateSource::read(question, flags);
  TRY(source);
  if (flags.has("seeds") && question.seeds.count() > 1 && !source->is_kubernetes()) {
    return refuse(
        "--seeds: the plan is based on a single snapshot of the cluster; expected one seed");
  }
  auto state = source->first();
  TRY(state);
  return planning::PackedPlan{*source,
                              *std::move(state),
                              *kept,
                              *domains,
                              static_cast<std::uint32_t>(100 * *effort),
                              planning::framework_names(scenario)};
}

}  // namespace meseta::cli
