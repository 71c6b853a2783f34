// `meseta top` shows the frameworks and agents with the most allocated resources, or the services
// with the highest measured usage.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/framework_state.hpp"
#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/refresh.hpp"
#include "cli/linux/cluster/top_services.hpp"
#include "engine/base/try.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

constexpr std::array kTopResources{"cpus", "mem", "disk", "gpus"};
// The maximum number of frameworks shown on a refreshing screen, so that lines remain for the
// agents.
constexpr std::size_t kTopFrameworksMax = 8;

using TopAmounts = std::map<std::string, double>;
using RankedRows = std::multimap<double, std::vector<std::string>, std::greater<>>;

TopAmounts amounts_of(const std::vector<Json>& entries, std::string_view key) {
  TopAmounts sum;
  for (const char* const name : kTopResources) sum[name] = sum_over(entries, key, name);
  return sum;
}

// Appends the resource columns to the row of an agent or a framework, and inserts the row into
// `to`. Rows are ranked by their largest share of any resource in `all`.
void add_ranked(std::vector<std::string> row, Json entry, const TopAmounts& all, RankedRows& to) {
  const TopAmounts used = amounts_of({entry}, "used_resources");
  row.push_back(readable_number(number_in(entry, "TASK_RUNNING")));
  double share = 0;
  for (const char* const name : kTopResources) {
    row.push_back(readable_amount(name, used.at(name)));
    if (all.at(name) > 0) share = std::max(share, used.at(name) / all.at(name));
  }
  row.push_back(readable_number(std::round(1000 * share) / 10) + "%");
  to.emplace(share, std::move(row));
}

std::string ranked_table(const char* kind, const RankedRows& ranked, std::size_t rows_max) {
  TableRows rows{{kind, "STATE", "RUNNING", "CPUS", "MEM", "DISK", "GPUS", "SHARE"}};
  for (const auto& [share, row] : ranked) {
    if (rows.size() <= rows_max) rows.push_back(row);
  }
  const std::size_t hidden = ranked.size() + 1 - rows.size();
  return shown_table(rows, 2) + (hidden > 0 ? "... and " + std::to_string(hidden) + " more\n" : "");
}

std::string top_text(Json page, std::size_t frameworks_max) {
  const std::vector<Json> entries = list_in(page, "slaves");
  const TopAmounts all = amounts_of(entries, "resources");
  const TopAmounts used = amounts_of(entries, "used_resources");
  std::vector<std::string> totals;
  totals.reserve(kTopResources.size());
  for (const std::string name : kTopResources) {
    totals.push_back(name + " " + readable_amount(name, used.at(name)) + "/" +
                     readable_amount(name, all.at(name)));
  }
  RankedRows of_frameworks;
  for (const Json entry : list_in(page, "frameworks")) {
    add_ranked({text_in(entry, "name"), state_of_framework(entry)}, entry, all, of_frameworks);
  }
  RankedRows of_agents;
  for (const Json entry : entries) {
    add_ranked({text_in(entry, "hostname"), state_of_agent(entry)}, entry,
               amounts_of({entry}, "resources"), of_agents);
  }
  return join_texts(totals, ", ") + "\n\n" +
         ranked_table("FRAMEWORK", of_frameworks, frameworks_max) + "\n" +
         ranked_table("AGENT", of_agents, of_agents.size());
}

int show_top(const Flags& flags) {
  const auto interval = refresh_interval(flags);
  if (!interval) return bad_input(interval.error().message);
  auto master = MasterQuery::of(flags);
  if (!master) return bad_input(master.error().message);
  const auto text = [&]() -> Result<ScreenText> {
    if (flags.has("services"))
      return top_services_text(*master).transform(
          [](std::string table) { return ScreenText{std::move(table)}; });
    const auto page = flags.has("json") ? master->get("/state-summary")
                                        : master->summary("slaves,frameworks", "/state-summary");
    TRY(page);
    return ScreenText{top_text(*page, refreshes(flags) ? kTopFrameworksMax : SIZE_MAX)};
  };
  const auto first = text();
  if (!first) return bad_input(first.error().message);
  if (flags.has("json")) return print_out(shown_json(master->body()), Met);
  return refreshes(flags) ? keep_refreshing(*first, *interval, text) : print_out(first->body, Met);
}

}  // namespace

Command top_command() {
  static const CommandLine kLine = MasterQuery::with_query_flags(
      {.command = "top",
       .summary = "Show the busiest frameworks and agents, or services.",
       .about = "The amounts are what is allocated to tasks; --services and `meseta containers` "
                "show measured usage. SHARE is the largest allocated fraction of any resource, "
                "relative to the cluster's total for a framework and to the agent's total for an "
                "agent. On a terminal the tables are refreshed until Ctrl-C.",
       .flags = {
           {.name = "services", .help = "Rank services and jobs by CPU usage, and then by memory."},
           interval_flag(),
           once_flag()}});
  return {Purpose::Inspect, &kLine, show_top};
}

}  // namespace meseta::cli
