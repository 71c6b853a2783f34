#include <algorithm>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

// How long ago the task reached its state.
double age_of_state(Json task) {
  const std::vector<Json> statuses = list_in(task, "statuses");
  return statuses.empty() ? -1 : age_in(statuses.back(), "timestamp");
}

int tasks(const Flags& flags) {
  return print_page(flags, "/tasks", "limit=-1", 4, [&](Json page) {
    TableRows rows{{"TASK", "STATE", "FRAMEWORK", "AGENT", "CPUS", "MEM", "SINCE"}};
    const std::vector<Json> all = list_in(page, "tasks");
    const bool ranked =
        std::ranges::any_of(all, [](Json task) { return json_at(task, "priority").has_value(); });
    if (ranked) rows.front().insert(rows.front().end(), {"PRIORITY", "PREEMPTED-FOR"});
    for (const Json task : all) {
      const std::string state = text_in(task, "state");
      if (!flags.has("all") && names_terminal_state(state)) continue;
      const Json resources = object_in(task, "resources");
      rows.push_back({text_in(task, "id"), state, text_in(task, "framework_id"),
                      text_in(task, "slave_id"), readable_number(number_in(resources, "cpus")),
                      readable_size(number_in(resources, "mem")),
                      readable_age(age_of_state(task))});
      if (!ranked) continue;
      const std::string role = text_in(task, "/preemption/for_role");
      rows.back().push_back(std::to_string(integer_in(task, "priority").value_or(0)));
      rows.back().push_back(role.empty() ? "-" : role);
    }
    return rows;
  });
}

}  // namespace

Command tasks_command() {
  static const CommandLine kLine =
      MasterQuery::line({.command = "tasks",
                         .summary = "List tasks, the newest first.",
                         .flags = {{.name = "all", .help = "Include tasks that have ended."}}});
  return {Purpose::Inspect, &kLine, tasks};
}

}  // namespace meseta::cli
