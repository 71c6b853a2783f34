#include <algorithm>
#include <map>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

std::string number_of(Json page, std::string_view key) {
  return std::to_string(static_cast<std::uint64_t>(number_in(page, key)));
}

// Returns the number of tasks in each state, such as `3 running, 1 staging`.
std::string tasks_by_state(Json page) {
  std::map<std::string, std::size_t> counts;
  for (const auto& [state, count] : members_in(page, "/totals/tasks"))
    counts[state] = static_cast<std::size_t>(number_in(count, ""));
  for (const Json framework : list_in(page, "frameworks")) {
    for (const std::string_view list : {"tasks", "unreachable_tasks"}) {
      for (const Json task : list_in(framework, list)) ++counts[text_in(task, "state")];
    }
  }
  std::string text;
  for (const auto& [state, count] : counts) {
    // Remove the prefix `TASK_`.
    std::string name = state.substr(std::min<std::size_t>(5, state.size()));
    std::transform(name.begin(), name.end(), name.begin(),
                   [](char c) { return 'A' <= c && c <= 'Z' ? static_cast<char>(c + 32) : c; });
    text += (text.empty() ? "" : ", ") + std::to_string(count) + " " + name;
  }
  return text.empty() ? "none" : text;
}

// Returns the table rows for `meseta state`. `page` is the /summary page, or the /state page of an
// older master.
TableRows rows_of_state(Json page) {
  const std::optional<Json> totals = json_at(page, "totals");
  const std::vector<Json> agents = totals ? std::vector{*totals} : list_in(page, "slaves");
  const std::string leader = text_in(page, "leader");  // The value has the form `master@HOST:PORT`.
  TableRows rows{{"leader", leader.substr(leader.find('@') + 1)}};
  if (const std::string name = text_in(page, "cluster"); !name.empty()) {
    rows.push_back({"cluster", name});
  }
  rows.push_back({"started", readable_age(age_in(page, "start_time")) + " ago"});
  rows.push_back({"elected", readable_age(age_in(page, "elected_time")) + " ago"});
  // The page's `deactivated_slaves` includes disconnected agents, so count the agents that are
  // inactive but connected to separate the two groups.
  const double deactivated =
      totals ? number_in(*totals, "connected_inactive_slaves")
             : static_cast<double>(std::count_if(agents.begin(), agents.end(), [](Json agent) {
                 return is_set(agent, "connected") && !is_set(agent, "active");
               }));
  const double disconnected = std::max(0.0, number_in(page, "deactivated_slaves") - deactivated);
  rows.push_back(
      {"agents", number_of(page, "activated_slaves") + " active, " +
                     (deactivated > 0 ? readable_number(deactivated) + " deactivated, " : "") +
                     readable_number(disconnected) + " disconnected, " +
                     number_of(page, "unreachable_slaves") + " unreachable"});
  rows.push_back({"frameworks", totals ? number_of(*totals, "frameworks")
                                       : std::to_string(list_in(page, "frameworks").size())});
  rows.push_back({"tasks", tasks_by_state(page)});
  for (const char* const name : {"cpus", "gpus", "mem", "disk"}) {
    const double all = sum_over(agents, "resources", name);
    if (all == 0) continue;
    rows.push_back({name, readable_amount(name, sum_over(agents, "used_resources", name)) + " of " +
                              readable_amount(name, all) + " used"});
  }
  return rows;
}

int state(const Flags& flags) { return print_summary(flags, "totals", "/state", 2, rows_of_state); }

}  // namespace

Command state_command() {
  static const CommandLine kLine = MasterQuery::with_query_flags(
      {.command = "state",
       .summary = "Show the state of the cluster: agents, frameworks, tasks, resources."});
  return {Purpose::Inspect, &kLine, state};
}

}  // namespace meseta::cli
