#include <algorithm>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/framework_state.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

std::vector<std::string> row_of_framework(Json framework, const std::string& state) {
  const Json used = object_in(framework, "used_resources");
  return {text_in(framework, "name"),
          text_in(framework, "id"),
          text_in(framework, "user"),
          join_texts(texts_in(framework, "roles"), ","),
          state,
          std::to_string(list_in(framework, "tasks").size() + reachable_tasks(framework)),
          readable_number(number_in(used, "cpus")),
          readable_size(number_in(used, "mem")),
          readable_age(age_in(framework, "registered_time"))};
}

int frameworks(const Flags& flags) {
  return print_summary(flags, "totals,frameworks", "/frameworks", 5, [&](Json page) {
    TableRows rows;
    for (const Json framework : list_in(page, "frameworks")) {
      rows.push_back(row_of_framework(framework, state_of_framework(framework)));
    }
    if (flags.has("all")) {
      for (const Json framework : list_in(page, "completed_frameworks")) {
        rows.push_back(row_of_framework(framework, "ended"));
      }
    }
    std::sort(rows.begin(), rows.end());
    rows.insert(rows.begin(),
                {"NAME", "FRAMEWORK", "USER", "ROLES", "STATE", "TASKS", "CPUS", "MEM", "AGE"});
    return rows;
  });
}

}  // namespace

Command frameworks_command() {
  static const CommandLine kLine = MasterQuery::with_query_flags(
      {.command = "frameworks",
       .summary = "List frameworks with the resources that they use.",
       .flags = {{.name = "all", .help = "Include frameworks that have ended."}}});
  return {Purpose::Inspect, &kLine, frameworks};
}

}  // namespace meseta::cli
