#include "cli/plan/packed_plan.hpp"

#include "engine/base/try.hpp"
#include "planning/questions/agent_selection.hpp"
#include "text/readable.hpp"

namespace meseta::cli::planning {

using namespace meseta::planning;

std::vector<Flag> PackedPlan::flags() {
  return {{.name = "keep",
           .value = "A,B",
           .help = "Agents or classes that stay with their tasks, with the wildcards * and ?.",
           .repeatable = true},
          {.name = "failure-domain",
           .value = "KIND",
           .help = "Keep room for the loss of any one: domain, region, zone, level:N, "
                   "attribute:NAME, class, agent or none.",
           .standard = "domain if there are several, else agent"},
          {.name = "effort",
           .value = "N",
           .help = "Multiply the steps that the search may take.",
           .range = "1 to 100",
           .standard = "1"},
          StateSource::flag()};
}

Result<PackedPlan> PackedPlan::read(const Question& question, const Flags& flags,
                                    bool with_empty_classes) {
  const Scenario& scenario = question.plan.scenario;
  if (flags.has("seeds") && question.seeds.count() > 1) {
    return refuse("--seeds: the plan is for one state of the cluster; expected one seed");
  }
  const auto kept = agents_matching(scenario, listed_values(flags, "keep"), {});
  if (!kept) return refuse("--keep" + kept.error().message.substr(kept.error().message.find(':')));
  const auto domains = DomainRule::read(scenario, flags.get("failure-domain"), with_empty_classes);
  TRY(domains);
  const auto effort = parse_number("--effort", flags.get("effort").value_or("1"), 1, 100);
  TRY(effort);
  auto source = StateSource::read(question, flags);
  TRY(source);
  auto state = source->first();
  TRY(state);
  return PackedPlan{*source,
                    *std::move(state),
                    *kept,
                    *domains,
                    static_cast<std::uint32_t>(100 * *effort),
                    framework_names(scenario)};
}

void PackedPlan::describe(Answer& answer, const std::vector<ExposedTask>& exposed,
                          std::uint64_t held_back) const {
  answer.notes.push_back(domains.of_class.empty()
                             ? "No room is kept for a failure."
                             : "Room is kept for the loss of any one " + domains.noun +
                                   (exposed.empty()
                                        ? "."
                                        : ", except for " + counted(exposed.size(), "task") +
                                              " for which no place was found anyway."));
  if (held_back > 0) {
    answer.notes.push_back("After such a loss, rules for spread can hold back " +
                           counted(held_back, "task") +
                           " until the lost agents are removed from the cluster.");
  }
  source.describe(answer, {.exact = false});
  if (!source.recorded()) answer.certainty.erase(answer.certainty.rfind(" One seed"));
  Answer::Table table{.title = "Tasks without a place after a loss",
                      .left = 3,
                      .rows = {{"task", "lost " + domains.noun, "why"}}};
  for (const ExposedTask& one : exposed) {
    table.add([&] { return std::vector{state.tasks[one.task].name, one.domain, one.why}; });
  }
  answer.tables.push_back(std::move(table));
}

void PackedPlan::write_task(JsonWriter& json, std::uint32_t task) const {
  json.key("task").text(state.tasks[task].name);
  if (state.tasks[task].framework < frameworks.size())
    json.key("framework").text(frameworks[state.tasks[task].framework]);
}

void PackedPlan::write(JsonWriter& json, const std::vector<ExposedTask>& exposed,
                       std::uint64_t held_back) const {
  source.write(json);
  json.key("failure_domain").text(domains.kind);
  json.key("held_back").number(held_back);
  json.key("exposed").open_array();
  for (const ExposedTask& one : exposed) {
    json.open_object(JsonWriter::Shape::Flat);
    write_task(json, one.task);
    json.key("domain").text(one.domain);
    json.key("text").text(one.why);
    json.close();
  }
  json.close();
}

}  // namespace meseta::cli::planning
