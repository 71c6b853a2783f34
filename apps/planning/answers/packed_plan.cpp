#include "planning/answers/packed_plan.hpp"

#include <algorithm>

#include "text/readable.hpp"

namespace meseta::planning {

void PackedPlan::describe(Answer& answer, const std::vector<ExposedTask>& exposed,
                          std::uint64_t held_back, bool places_waiting) const {
  answer.notes.push_back(domains.of_class.empty()
                             ? "No spare capacity is kept for a failure."
                             : "Spare capacity is kept for the loss of any one " + domains.noun +
                                   (exposed.empty()
                                        ? "."
                                        : ", except for " + counted(exposed.size(), "task") +
                                              " for which no place could be found."));
  const auto spreads = [](const placement::Rules& rules) { return !rules.spread.empty(); };
  if (!domains.of_class.empty() && domains.noun != "agent" &&
      std::ranges::any_of(state.scenario.rules, spreads)) {
    answer.notes.emplace_back(
        "The loss of a single agent was not tried. It can be worse, as spread rules can keep its "
        "tasks nearby: check it with `--failure-domain agent`.");
  }
  if (held_back > 0) {
    answer.notes.push_back("After such a loss, spread rules can hold back " +
                           counted(held_back, "task") +
                           " until the lost agents are removed from the cluster.");
  }
  source.describe(answer, {.exact = false, .takes_seeds = false, .places_waiting = places_waiting});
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

}  // namespace meseta::planning
