#include "planning/report/summary_figures.hpp"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "model/results/account_text.hpp"
#include "model/results/fields.hpp"
#include "model/results/money_figures.hpp"
#include "model/results/summary_text.hpp"
#include "planning/report/figure_words.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kFrameworkRowsMax = 10'000;
constexpr std::size_t kRemovalsMax = 10;

std::string fraction_cell(Fraction part) { return to_text(Measure::fraction(part)); }

// FigureRows collects one table row for each metric of a summary. It is a visitor for
// visit_summary() in model/results/fields.hpp.
struct FigureRows {
  std::vector<std::vector<std::string>> rows{{"Figure", "Meaning", "Value"}};
  std::string group;

  void open(std::string_view name, std::string_view /*unit*/) { group = std::string(name) + "."; }
  void close() { group.clear(); }
  void text(std::string_view name, const std::string& value) {
    const std::string path = group + std::string(name);
    rows.push_back({path, figure_words(path), value});
  }
  void number(std::string_view name, std::uint64_t value) { text(name, std::to_string(value)); }
  void measure(std::string_view name, const Measure& value, std::string_view /*unit*/) {
    const bool unsent = group == "messages." && value.value == 0;
    if (name != "wall" && name != "peak_rss" && !unsent) text(name, to_text(value));
  }
};

FigurePage::Table frameworks_table(const Summary& summary) {
  const std::size_t all = summary.frameworks_detail.size();
  FigurePage::Table table{
      .title = "Frameworks",
      .rows = {{"Framework", "Role", "Dominant share", "Submitted", "Finished", "Failed", "Lost",
                "Pending", "Running", "Wait, mean", "Wait, p99", "Launch, p99"}}};
  if (all > kFrameworkRowsMax) {
    table.title +=
        ": the first " + with_separators(kFrameworkRowsMax) + " of " + with_separators(all);
  }
  for (const FrameworkSummary& one :
       std::span(summary.frameworks_detail).first(std::min(all, kFrameworkRowsMax))) {
    const TaskCounts& tasks = one.tasks;
    table.rows.push_back(
        {one.name, one.role, fraction_cell(one.dominant_share), with_separators(tasks.submitted),
         with_separators(tasks.finished), with_separators(tasks.failed),
         with_separators(tasks.lost), with_separators(tasks.pending),
         with_separators(tasks.running), spread_cell(one.waiting, &Spread::mean),
         spread_cell(one.waiting, &Spread::p99), spread_cell(one.launch_latency, &Spread::p99)});
  }
  return table;
}

FigurePage::Table service_figures_table(const Summary& summary) {
  FigurePage::Table table{
      .title = "Services",
      .rows = {{"Service", "State", "Version", "Wanted", "Running", "Fewest", "Most", "Recovery"}}};
  for (const ServiceSummary& one : summary.services) {
    table.rows.push_back({one.name, one.state + (one.detail.empty() ? "" : ": " + one.detail),
                          with_separators(one.version), with_separators(one.wanted),
                          with_separators(one.running), with_separators(one.fewest),
                          with_separators(one.most), to_text(one.outage.recovery)});
  }
  return table;
}

FigurePage::Table table_for_page(std::string title, std::vector<std::vector<std::string>> rows) {
  for (std::string& name : rows.front()) name = with_capital(name);
  rows.resize(std::min(rows.size(), 1 + kFrameworkRowsMax));
  return {std::move(title), std::move(rows)};
}

std::string slowdown_cell(std::int64_t milli) { return decimal((milli + 50) / 100, 1); }

FigurePage::Table job_figures_table(const Summary& summary) {
  std::vector<std::vector<std::string>> rows{{"Framework", "Role", "Jobs", "Started", "Withdrawn",
                                              "Pending", "Requeued", "Mean wait", "Longest wait",
                                              "Mean slowdown"}};
  for (const FrameworkSummary& one : summary.frameworks_detail) {
    const JobSummary& jobs = one.jobs;
    if (jobs.submitted == 0) continue;
    rows.push_back({one.name, one.role, with_separators(jobs.submitted),
                    with_separators(jobs.started), with_separators(jobs.withdrawn),
                    with_separators(jobs.pending), with_separators(jobs.requeued),
                    spread_cell(jobs.waiting, &Spread::mean),
                    spread_cell(jobs.waiting, &Spread::max),
                    jobs.slowdown.count > 0 ? slowdown_cell(jobs.slowdown.mean) : "-"});
  }
  return table_for_page("Jobs", std::move(rows));
}

FigurePage::Headline preemptions_headline(const Preemptions& all) {
  std::string note = "lost work: " + fraction_cell(all.cpus) + " of the CPUs";
  if (all.gpu_seconds_milli > 0) note += ", " + fraction_cell(all.gpus) + " of the GPUs";
  return {"Preemptions", with_separators(all.tasks), note};
}

std::string tasks_note(const TaskCounts& tasks) {
  std::string note;
  for (const auto& [count, state] : {std::pair{tasks.finished, " finished"},
                                     {tasks.running, " running"},
                                     {tasks.pending, " pending"},
                                     {tasks.lost, " lost"},
                                     {tasks.failed, " failed"},
                                     {tasks.killed, " killed"},
                                     {tasks.error, " refused"},
                                     {tasks.withdrawn, " withdrawn"}}) {
    if (count > 0) note += (note.empty() ? "" : ", ") + with_separators(count) + state;
  }
  return note;
}

FigurePage::Headline spread_headline(const std::string& name, const Spread& spread) {
  return {name, to_text(spread.mean),
          "median " + to_text(spread.p50) + ", 99 % within " + to_text(spread.p99)};
}

}  // namespace

std::string spread_cell(const Spread& spread, Duration Spread::*which) {
  return spread.count == 0 ? "-" : to_text(spread.*which);
}

std::vector<FigurePage::Headline> summary_headlines(const Summary& summary) {
  std::vector<FigurePage::Headline> headlines{
      {"Duration", to_text(summary.simulated),
       std::string(summary.backend == "sim" ? "simulated" : "real time") + ", " +
           with_separators(summary.agents) + (summary.agents == 1 ? " agent" : " agents")},
      {"Tasks", with_separators(summary.tasks.submitted), tasks_note(summary.tasks)},
      {"CPUs used", fraction_cell(summary.utilization.cpus),
       "memory " + fraction_cell(summary.utilization.mem)}};
  if (summary.gpu.allocated_max > Fraction{}) {
    headlines.push_back({"GPUs used", fraction_cell(summary.utilization.gpus),
                         fraction_cell(summary.gpu.fragmentation) + " of the rest is fragmented"});
  }
  if (summary.preempts) headlines.push_back(preemptions_headline(summary.preemptions));
  if (summary.replay.jobs > 0 && summary.recorded.jobs > 0) {
    headlines.push_back(spread_headline("Recorded mean wait", summary.recorded.waiting));
    headlines.push_back(spread_headline("Simulated mean wait", summary.recorded.simulated_waiting));
  } else if (summary.jobs.waiting.count > 0) {
    headlines.push_back(spread_headline("Mean job wait", summary.jobs.waiting));
  } else if (summary.waiting.count > 0) {
    headlines.push_back(spread_headline("Mean wait", summary.waiting));
  }
  if (summary.launch_latency.count > 0) {
    headlines.push_back(spread_headline("Mean launch latency", summary.launch_latency));
  }
  if (summary.outage.instances > 0) {
    headlines.push_back({"Longest outage", to_text(summary.outage.longest),
                         "all ran again after " + to_text(summary.outage.recovery)});
  }
  if (const CriticalPath& path = summary.critical_path; path.jobs > 0) {
    headlines.push_back({"Critical path", to_text(path.length), makespan_text(path)});
  }
  if (const Money& money = summary.money; money.priced) {
    headlines.push_back({"Cost of the run", money_text(money.total, money.currency),
                         money_text(money.idle, money.currency) + " of it for idle resources"});
  }
  return headlines;
}

std::vector<FigurePage::Table> summary_tables(const Summary& summary) {
  std::vector<FigurePage::Table> tables{frameworks_table(summary)};
  if (!summary.services.empty()) tables.push_back(service_figures_table(summary));
  if (summary.preemptions.tasks > 0)
    tables.push_back(table_for_page("Preemptions", victim_rows(summary)));
  if (summary.recorded.jobs > 0)
    tables.push_back(table_for_page("Recorded and simulated", recorded_rows(summary.recorded)));
  for (AccountTable& one : account_tables(summary))
    tables.push_back(table_for_page(one.title, std::move(one.rows)));
  if (summary.money.priced)
    tables.push_back(
        table_for_page("Cost by role", money_rows(summary.money, kFrameworkRowsMax - 2)));
  FigureRows figures;
  visit_summary(summary, figures);
  for (const auto& [path, value] : money_measures(summary.money)) figures.measure(path, value, "");
  tables.push_back({.title = "All figures", .rows = std::move(figures.rows)});
  return tables;
}

void put_jobs_first(const Summary& summary, bool only, FigurePage& page) {
  if (only) {
    std::erase_if(page.headlines, [](const FigurePage::Headline& one) {
      return one.label == "Tasks" || one.label == "Mean launch latency";
    });
    page.tables.erase(page.tables.begin());
  }
  const JobSummary& jobs = summary.jobs;
  const std::string others = tasks_note({.pending = jobs.pending, .withdrawn = jobs.withdrawn});
  page.headlines.insert(page.headlines.begin(), {"Jobs", with_separators(jobs.submitted),
                                                 with_separators(jobs.started) + " started" +
                                                     (others.empty() ? "" : ", " + others)});
  if (jobs.slowdown.count > 0) {
    page.headlines.push_back({"Mean slowdown", slowdown_cell(jobs.slowdown.mean),
                              "wait time plus running time, divided by running time"});
  }
  page.tables.insert(page.tables.begin(), job_figures_table(summary));
}

std::vector<std::string> summary_warnings(const Summary& summary) {
  std::vector<std::string> warnings;
  if (summary.stuck) {
    warnings.emplace_back(
        "The run ended because the waiting tasks are never offered enough resources.");
  }
  for (const std::string& warning : summary.warnings) warnings.push_back("Warning: " + warning);
  std::size_t removed = 0;
  for (const FrameworkSummary& framework : summary.frameworks_detail) {
    if (framework.removed.empty() || ++removed > kRemovalsMax) continue;
    warnings.push_back("The master removed " + framework.name + ": " + framework.removed);
  }
  if (removed > kRemovalsMax) {
    warnings.push_back("Other frameworks that the master removed: " +
                       with_separators(removed - kRemovalsMax));
  }
  return warnings;
}

}  // namespace meseta::planning
