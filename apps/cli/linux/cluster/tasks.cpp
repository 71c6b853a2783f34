#include <algorithm>
#include <charconv>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "engine/base/try.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

// The largest number of tasks that are all listed by default. Listing more would take over a
// second.
constexpr std::size_t kTasksListedMax = 50'000;
constexpr std::int64_t kTasksOfLargeCluster = 1'000;

// Returns the number of seconds since the task's latest status, or -1 if the task has no status.
double age_of_state(Json task) {
  const std::vector<Json> statuses = list_in(task, "statuses");
  return statuses.empty() ? -1 : age_in(statuses.back(), "timestamp");
}

// Returns a field of the task's latest status, or "-" if the field is missing.
std::string latest_status_field(Json task, const char* field) {
  const std::vector<Json> statuses = list_in(task, "statuses");
  const std::string text = statuses.empty() ? "" : text_in(statuses.back(), field);
  return text.empty() ? "-" : text;
}

// Adds the SOURCE and REASON columns if the latest status of some listed task has a reason. Running
// tasks do not count, because their reason only says that the result of a check has changed.
void add_sources_and_reasons(const std::vector<Json>& listed, TableRows& rows) {
  const auto has_reason = [](Json task) {
    return text_in(task, "state") != "TASK_RUNNING" && latest_status_field(task, "reason") != "-";
  };
  if (std::ranges::none_of(listed, has_reason)) return;
  rows.front().insert(rows.front().end(), {"SOURCE", "REASON"});
  for (std::size_t i = 0; i < listed.size(); ++i) {
    for (const char* const field : {"source", "reason"})
      rows[i + 1].push_back(latest_status_field(listed[i], field));
  }
}

TableRows rows_of_tasks(Json page, bool with_ended, std::size_t most) {
  TableRows rows{{"TASK", "STATE", "FRAMEWORK", "AGENT", "CPUS", "MEM", "SINCE"}};
  const std::vector<Json> all = list_in(page, "tasks");
  const bool ranked =
      std::ranges::any_of(all, [](Json task) { return json_at(task, "priority").has_value(); });
  if (ranked) rows.front().insert(rows.front().end(), {"PRIORITY", "PREEMPTED-FOR"});
  std::vector<Json> listed;
  for (const Json task : all) {
    const std::string state = text_in(task, "state");
    if (rows.size() > most) break;
    if (!with_ended && names_terminal_state(state)) continue;
    listed.push_back(task);
    const Json resources = object_in(task, "resources");
    rows.push_back({text_in(task, "id"), state, text_in(task, "framework_id"),
                    text_in(task, "slave_id"), readable_number(number_in(resources, "cpus")),
                    readable_size(number_in(resources, "mem")), readable_age(age_of_state(task))});
    if (!ranked) continue;
    const std::string role = text_in(task, "/preemption/for_role");
    rows.back().push_back(std::to_string(integer_in(task, "priority").value_or(0)));
    rows.back().push_back(role.empty() ? "-" : role);
  }
  add_sources_and_reasons(listed, rows);
  return rows;
}

// Returns the value of --limit, -1 for `--limit all`, or nullopt if the flag is not given.
Result<std::optional<std::int64_t>> limit_of_tasks(const Flags& flags) {
  const auto text = flags.get("limit");
  if (!text) return std::nullopt;
  if (*text == "all") return -1;
  std::int32_t limit = 0;
  const auto read = std::from_chars(text->data(), text->data() + text->size(), limit);
  if (read.ec == std::errc{} && read.ptr == text->data() + text->size() && limit > 0) return limit;
  return invalid_value("--limit", *text, "a number of at least 1, or 'all'");
}

Result<std::string> table_of_tasks(MasterQuery& master, const Flags& flags,
                                   std::optional<std::int64_t> limit) {
  const bool with_ended = flags.has("all");
  // An older master has neither /summary nor a filter for task states, so it is asked for all
  // tasks.
  auto page = master.summary("totals", "/tasks", "limit=-1");
  TRY(page);
  if (const auto counts = json_at(*page, "/totals/tasks")) {
    const std::size_t present = reachable_tasks(*counts);
    const bool cut = !limit && present > kTasksListedMax;
    if (cut) limit = kTasksOfLargeCluster;
    const std::string filter = with_ended || !limit ? "" : "&state=present";
    page = master.get("/tasks", "limit=" + std::to_string(limit.value_or(-1)) + filter);
    TRY(page);
    if (cut) {
      complain("warning: the cluster has " + std::to_string(present) +
               " tasks, and only the newest " + std::to_string(*limit) +
               " are listed; use --limit all");
    }
  }
  return shown_table(rows_of_tasks(*page, with_ended, static_cast<std::size_t>(limit.value_or(-1))),
                     4);
}

int tasks(const Flags& flags) {
  const auto limit = limit_of_tasks(flags);
  if (!limit) return bad_input(limit.error().message);
  if (flags.has("json"))
    return print_page(flags, "/tasks", "limit=" + std::to_string(limit->value_or(-1)), 0, {});
  auto master = MasterQuery::of(flags);
  if (!master) return bad_input(master.error().message);
  const auto table = table_of_tasks(*master, flags, *limit);
  return table ? print_out(*table, Met) : bad_input(table.error().message);
}

}  // namespace

Command tasks_command() {
  static const CommandLine kLine = MasterQuery::with_query_flags(
      {.command = "tasks",
       .summary = "List tasks, newest first.",
       .flags = {
           {.name = "all", .help = "Include ended tasks, as --json always does."},
           {.name = "limit",
            .value = "N",
            .help = "List at most this many tasks, or 'all'.",
            .standard = "all, but a table shows only 1000 if the cluster has more than 50000"}}});
  return {Purpose::Inspect, &kLine, tasks};
}

}  // namespace meseta::cli
