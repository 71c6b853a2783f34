#include <algorithm>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_agent.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

TableRows rows_of_agents(Json page) {
  std::vector<std::string> headings{"HOSTNAME", "AGENT", "STATE", "CPUS",
                                    "MEM",      "DISK",  "GPUS",  "AGE"};
  TableRows rows;
  for (const Json agent : list_in(page, "slaves")) {
    rows.push_back({text_in(agent, "hostname"), text_in(agent, "id"), state_of_agent(agent),
                    share_in(agent, "cpus"), share_in(agent, "mem"), share_in(agent, "disk"),
                    share_in(agent, "gpus"), readable_age(age_in(agent, "registered_time"))});
    const std::string why = text_in(agent, "degraded");
    if (why.empty()) continue;
    if (std::string& state = rows.back()[2]; state == "active") state = "degraded";
    rows.back().push_back(why);
    headings.resize(rows.back().size(), "WHY DEGRADED");
  }
  const auto add_missing = [&](const char* list, const char* state) {
    for (const Json agent : list_in(page, list)) {
      rows.push_back(
          {text_in(agent, "hostname"), text_in(agent, "id"), state, "-", "-", "-", "-", "-"});
    }
  };
  add_missing("recovered_slaves", "reregistering");
  add_missing("unreachable_slaves", "unreachable");
  std::sort(rows.begin(), rows.end());
  for (std::vector<std::string>& row : rows) row.resize(headings.size(), "-");
  rows.insert(rows.begin(), headings);
  return rows;
}

int agents(const Flags& flags) {
  return print_summary(flags, "slaves", "/slaves", 3, rows_of_agents);
}

}  // namespace

Command agents_command() {
  static const CommandLine kLine = MasterQuery::with_query_flags(
      {.command = "agents",
       .summary = "List agents with their state, and their used and total resources."});
  return {Purpose::Inspect, &kLine, agents};
}

}  // namespace meseta::cli
