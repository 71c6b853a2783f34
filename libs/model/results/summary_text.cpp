#include "model/results/summary_text.hpp"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/base/int128.hpp"
#include "engine/base/utf8.hpp"
#include "model/results/account_text.hpp"
#include "model/results/loss_text.hpp"
#include "model/results/money_figures.hpp"
#include "model/results/system_nouns.hpp"
#include "text/table.hpp"

namespace meseta {

namespace {

using Rows = std::vector<std::vector<std::string>>;

// The maximum length of an example task name, chosen so that the table fits into 80 columns.
constexpr std::size_t kExampleMax = 20;

std::string plural(std::uint64_t n, const std::string& noun) {
  return with_separators(n) + " " + noun + (n == 1 ? "" : "s");
}

std::string to_text(Fraction fraction) { return meseta::to_text(Measure::fraction(fraction)); }

// Formats named counts as `a 1  b 2`. Counts of zero are omitted, except in the first entry.
std::string counts(const std::vector<std::pair<std::string, std::uint64_t>>& named) {
  std::string text;
  for (const auto& [name, n] : named) {
    if (n == 0 && !text.empty()) continue;
    if (!text.empty()) text += "  ";
    text += name + " " + with_separators(n);
  }
  return text;
}

// Shortens `text` to at most `size_max` bytes, ending it with "..." if it was cut. `size_max` must
// be above 3.
std::string shortened(const std::string& text, std::size_t size_max) {
  if (text.size() <= size_max) return text;
  return std::string(whole_characters(text, size_max - 3)) + "...";
}

std::string spread_text(const Spread& spread) {
  if (spread.count == 0) return "-";
  return "mean " + to_text(spread.mean) + "  p50 " + to_text(spread.p50) + "  p90 " +
         to_text(spread.p90) + "  p99 " + to_text(spread.p99) + "  max " + to_text(spread.max);
}

std::string heading(const Summary& summary, std::string_view date, const SystemNouns& nouns) {
  std::string text = summary.scenario + ", seed " + std::to_string(summary.seed) + ", backend " +
                     summary.backend + "\n";
  text += plural(summary.agents, nouns.agent) + ", " + plural(summary.frameworks, nouns.framework) +
          ", " + to_text(summary.simulated) +
          (summary.backend == "sim" ? " simulated in " + to_text(summary.wall) : " of real time") +
          "\n";
  text += plural(summary.events, "event");
  if (summary.wall > Duration{}) {
    const Uint128 rate =
        Uint128{summary.events} * 1'000'000'000 / static_cast<std::uint64_t>(summary.wall.ns);
    text += ", " + with_separators(static_cast<std::uint64_t>(rate)) + " per second";
  }
  text += ", " + bytes_text(summary.peak_rss_bytes) + " of memory\n";
  if (!date.empty()) text += "The data are from " + std::string(date) + ".\n";
  return text + caveats_text(summary.losses) + "\n";
}

std::string never_placed(const TaskCounts& tasks, const SystemNouns& nouns) {
  return with_separators(tasks.pending + tasks.withdrawn) + " of " +
         with_separators(tasks.submitted) + " " + nouns.task +
         "s; their wait counts until the end of the run";
}

std::string outage_text(const Outage& outage) {
  return "longest " + to_text(outage.longest) + ", time to full recovery " +
         to_text(outage.recovery) + ", " +
         meseta::to_text(Measure::thousandths(outage.seconds_milli)) + " instance seconds";
}

void add_job_rows(const JobSummary& jobs, Rows& rows) {
  if (jobs.submitted == 0) return;
  rows.push_back({"jobs", counts({{"submitted", jobs.submitted},
                                  {"started", jobs.started},
                                  {"withdrawn", jobs.withdrawn},
                                  {"pending", jobs.pending},
                                  {"requeued", jobs.requeued},
                                  {"split", jobs.split}})});
  rows.push_back({"job waiting", spread_text(jobs.waiting)});
  const Slowdown& slowdown = jobs.slowdown;
  if (slowdown.count == 0) return;
  const auto tenths = [](std::int64_t milli) { return decimal((milli + 50) / 100, 1); };
  rows.push_back({"job slowdown", "mean " + tenths(slowdown.mean) + "  p50 " +
                                      tenths(slowdown.p50) + "  p90 " + tenths(slowdown.p90) +
                                      "  p99 " + tenths(slowdown.p99) + "  max " +
                                      tenths(slowdown.max)});
}

std::string work_text(std::int64_t seconds_milli) {
  const bool small = seconds_milli < 100'000;
  return meseta::to_text(Measure::thousandths(small ? seconds_milli : seconds_milli / 1000 * 1000));
}

void add_preemption_rows(const Preemptions& all, const SystemNouns& nouns, Rows& rows) {
  rows.push_back(
      {"preemptions", counts({{nouns.task + "s", all.tasks}, {"for loans", all.for_loans}})});
  if (all.tasks == 0) return;
  rows.push_back({"lost work", "cpus " + to_text(all.cpus) + " (" +
                                   work_text(all.cpu_seconds_milli) +
                                   " CPU seconds), counted as used"});
  if (all.gpu_seconds_milli == 0) return;
  rows.push_back({"", "gpus " + to_text(all.gpus) + " (" + work_text(all.gpu_seconds_milli) +
                          " card seconds)"});
}

std::string totals(const Summary& summary, const SystemNouns& nouns) {
  const TaskCounts& tasks = summary.tasks;
  const OfferCounts& offers = summary.offers;
  Rows rows{{nouns.task + "s", counts({{"submitted", tasks.submitted},
                                       {"finished", tasks.finished},
                                       {"failed", tasks.failed},
                                       {"killed", tasks.killed},
                                       {"lost", tasks.lost},
                                       {"error", tasks.error},
                                       {"withdrawn", tasks.withdrawn},
                                       {"pending", tasks.pending},
                                       {"running", tasks.running}})},
            {"", counts({{"most running at the same time", tasks.running_max}})},
            {"offers", counts({{"made", offers.made},
                               {"accepted", offers.accepted},
                               {"declined", offers.declined},
                               {"rescinded", offers.rescinded}})},
            {"launch latency", spread_text(summary.launch_latency)},
            {"waiting time", spread_text(summary.waiting)}};
  if (tasks.pending + tasks.withdrawn > 0)
    rows.push_back({"never placed", never_placed(tasks, nouns)});
  add_job_rows(summary.jobs, rows);
  if (const CriticalPath& path = summary.critical_path; path.jobs > 0) {
    rows.push_back({"critical path", to_text(path.length) + ", " + chain_text(path)});
    rows.push_back({"", makespan_text(path)});
  }
  rows.push_back({"used", "cpus " + to_text(summary.utilization.cpus) + "  mem " +
                              to_text(summary.utilization.mem) + "  gpus " +
                              to_text(summary.utilization.gpus)});
  if (const Money& money = summary.money; money.priced) {
    rows.push_back({"money", money_text(money.total, money.currency) + " for the run, " +
                                 money_text(money.monthly, money.currency) + " a month"});
  }
  if (summary.preempts) add_preemption_rows(summary.preemptions, nouns, rows);
  if (summary.outage.instances > 0) {
    rows.push_back({"availability", meseta::to_text(summary.outage.availability())});
    rows.push_back({"outages", outage_text(summary.outage)});
  }
  if (summary.calls != CallCounts{}) {
    rows.push_back(
        {"calls", counts({{"queued", summary.calls.queued}, {"dropped", summary.calls.dropped}})});
  }
  if (summary.gpu.allocated_max > Fraction{}) {
    rows.push_back({"GPU cards", "at most " + to_text(summary.gpu.allocated_max) + " used, " +
                                     to_text(summary.gpu.allocated_end) + " at the end, " +
                                     to_text(summary.gpu.fragmentation) +
                                     " of the free capacity fragmented"});
    rows.push_back({"", meseta::to_text(Measure::thousandths(summary.gpu.seconds_milli)) +
                            " card seconds used by ended tasks"});
  }
  if (summary.failover.happened) {
    rows.push_back({"failover", to_text(summary.failover.simulated) + ", simulated in " +
                                    to_text(summary.failover.wall) + ": " +
                                    plural(summary.failover.reregistered, "agent") +
                                    " reregistered, " +
                                    plural(summary.failover.reconciled, "task") + " reconciled"});
  }
  return table(rows, 2, 2) + "\n";
}

std::string frameworks(const Summary& summary, const SystemNouns& nouns, std::size_t rows_max) {
  if (summary.frameworks_detail.empty()) return {};
  Rows rows{{nouns.framework, "role", "share", "submitted", "finished", "failed", "lost",
             "withdrawn", "pending", "running", "launch p50", "p99"}};
  const std::size_t shown = std::min(summary.frameworks_detail.size(), rows_max);
  for (std::size_t i = 0; i < shown; ++i) {
    const FrameworkSummary& one = summary.frameworks_detail[i];
    const TaskCounts& tasks = one.tasks;
    const bool launched = one.launch_latency.count > 0;
    rows.push_back({one.name, one.role, to_text(one.dominant_share)});
    for (const std::uint64_t count : {tasks.submitted, tasks.finished, tasks.failed, tasks.lost,
                                      tasks.withdrawn, tasks.pending, tasks.running}) {
      rows.back().push_back(with_separators(count));
    }
    rows.back().push_back(launched ? to_text(one.launch_latency.p50) : "-");
    rows.back().push_back(launched ? to_text(one.launch_latency.p99) : "-");
  }
  if (summary.tasks.withdrawn == 0) {
    constexpr std::ptrdiff_t kWithdrawn = 7;
    for (auto& row : rows) row.erase(row.begin() + kWithdrawn);
  }
  std::string text = table(rows, 2, 2);
  const std::size_t left = summary.frameworks_detail.size() - shown;
  if (left > 0) text += "  and " + with_separators(left) + " more\n";
  return text + "\n";
}

std::string victims_table(const Summary& summary, std::size_t rows_max) {
  if (summary.preemptions.tasks == 0) return {};
  Rows rows = victim_rows(summary);
  const std::size_t left = rows.size() - 1 - std::min(rows.size() - 1, rows_max);
  rows.resize(rows.size() - left);
  return table(rows, 1, 2) + (left > 0 ? "  and " + with_separators(left) + " more\n\n" : "\n");
}

std::string money_table(const Money& money, std::size_t rows_max) {
  if (!money.priced) return {};
  const std::string note = unpriced_note(money);
  return table(money_rows(money, rows_max), 1, 2) + (note.empty() ? "" : "  " + note + "\n") + "\n";
}

// Formats the relative difference of `simulated` from `recorded`, such as `+12.5 %`. A factor of 10
// or more is written like `12 x`.
std::string deviation_text(std::int64_t recorded, std::int64_t simulated) {
  if (simulated == recorded) return "0 %";
  if (recorded <= 0) return "-";
  if (simulated / recorded >= 10) return with_separators(magnitude(simulated / recorded)) + " x";
  return (simulated < recorded ? "-" : "+") +
         to_text(fraction_of(magnitude(simulated - recorded), magnitude(recorded)));
}

std::string services_table(const Summary& summary) {
  if (summary.services.empty()) return {};
  Rows rows{{"service", "state", "version", "wanted", "running", "fewest", "most", "recovery"}};
  std::string details;
  for (const ServiceSummary& one : summary.services) {
    rows.push_back({one.name, one.state});
    for (const std::uint64_t count : {one.version, one.wanted, one.running, one.fewest, one.most}) {
      rows.back().push_back(with_separators(count));
    }
    rows.back().push_back(to_text(one.outage.recovery));
    if (!one.detail.empty()) details += "  " + one.name + ": " + one.detail + "\n";
  }
  return table(rows, 2, 2) + details + "\n";
}

std::string waits(const Summary& summary, const SystemNouns& nouns, std::size_t rows_max) {
  if (summary.waited_for.empty() || rows_max == 0) return {};
  Rows rows{{"waited for", "example", nouns.task + "s", "never placed", "mean wait", "longest"}};
  const std::size_t shown = std::min(summary.waited_for.size(), rows_max);
  for (const WaitGroup& group : std::span(summary.waited_for).first(shown)) {
    rows.push_back({group.reason, shortened(group.example, kExampleMax),
                    with_separators(group.tasks), with_separators(group.unplaced),
                    to_text(group.mean), to_text(group.max)});
  }
  std::string text = table(rows, 2, 2);
  const std::size_t left = summary.waited_for.size() - shown;
  if (left > 0) text += "  and " + with_separators(left) + " more\n";
  return text + "\n";
}

// Returns notes that explain surprising figures: a stuck run, warnings, and removed frameworks.
std::string notes(const Summary& summary, std::size_t rows_max) {
  std::string text;
  if (summary.stuck) {
    text += "  The run ended because the waiting tasks are never offered enough resources.\n";
  }
  for (const std::string& warning : summary.warnings) text += "  Warning: " + warning + "\n";
  std::size_t removed = 0;
  for (const FrameworkSummary& framework : summary.frameworks_detail) {
    if (framework.removed.empty() || ++removed > rows_max) continue;
    text += "  The master removed " + framework.name + ": " + framework.removed + "\n";
  }
  if (removed > rows_max) {
    text += "  The master also removed " + plural(removed - rows_max, "other framework") + ".\n";
  }
  return text.empty() ? text : text + "\n";
}

std::string goals(const Summary& summary) {
  if (summary.goals.empty()) return {};
  Rows rows;
  for (const GoalResult& goal : summary.goals) {
    rows.push_back({goal.met ? "met" : "MISSED", goal.expr, meseta::to_text(goal.value)});
  }
  std::string text = "goals\n" + table(rows, 2, 2);
  for (const GoalResult& goal : summary.goals) {
    if (goal.why_unmeasured.empty()) continue;
    text += "  '" + goal.expr + "' cannot be measured: " + goal.why_unmeasured + "\n";
  }
  return text + "\n";
}

std::string violations(const Summary& summary) {
  if (summary.violations.empty()) return {};
  std::string text = plural(summary.violations.size(), "violation") + "\n";
  for (const std::string& violation : summary.violations) text += "  " + violation + "\n";
  return text + "\n";
}

}  // namespace

Rows victim_rows(const Summary& summary) {
  std::vector<const FrameworkSummary*> hit;
  for (const FrameworkSummary& one : summary.frameworks_detail) {
    if (one.preemptions.tasks > 0) hit.push_back(&one);
  }
  const auto loss = [](const FrameworkSummary* of) {
    return std::tie(of->preemptions.gpu_seconds_milli, of->preemptions.cpu_seconds_milli);
  };
  std::stable_sort(hit.begin(), hit.end(), [&](auto* a, auto* b) { return loss(a) > loss(b); });
  Rows rows{{"framework", "preemptions", "for loans", "lost CPU seconds", "lost card seconds"}};
  for (const FrameworkSummary* const one : hit) {
    const Preemptions& of = one->preemptions;
    rows.push_back({one->name, with_separators(of.tasks), with_separators(of.for_loans),
                    work_text(of.cpu_seconds_milli), work_text(of.gpu_seconds_milli)});
  }
  if (summary.preemptions.gpu_seconds_milli == 0) {
    for (auto& row : rows) row.pop_back();
  }
  return rows;
}

Rows recorded_rows(const RecordedFigures& recorded) {
  Rows rows{{"of " + plural(recorded.jobs, "job"), "recorded", "simulated", "difference"}};
  const auto add_time = [&](const char* name, Duration real, Duration simulated) {
    rows.push_back(
        {name, to_text(real), to_text(simulated), deviation_text(real.ns, simulated.ns)});
  };
  add_time("mean wait", recorded.waiting.mean, recorded.simulated_waiting.mean);
  add_time("median wait", recorded.waiting.p50, recorded.simulated_waiting.p50);
  add_time("90th percentile", recorded.waiting.p90, recorded.simulated_waiting.p90);
  add_time("longest wait", recorded.waiting.max, recorded.simulated_waiting.max);
  for (const auto& [name, field] : {std::pair{"CPUs used", &Utilization::cpus},
                                    {"memory used", &Utilization::mem},
                                    {"GPUs used", &Utilization::gpus}}) {
    const Fraction real = recorded.utilization.*field;
    const Fraction simulated = recorded.simulated_utilization.*field;
    if (real == Fraction{} && simulated == Fraction{}) continue;
    rows.push_back({name, to_text(real), to_text(simulated),
                    deviation_text(real.millionths, simulated.millionths)});
  }
  add_time("makespan", recorded.makespan, recorded.simulated_makespan);
  return rows;
}

std::string chain_text(const CriticalPath& path) {
  constexpr std::size_t kNamedMax = 8;
  const std::size_t named = std::min(path.names.size(), kNamedMax);
  std::string text = plural(path.jobs, "job");
  for (std::size_t i = 0; i < named; ++i) text += (i == 0 ? ": " : ", ") + path.names[i];
  return named < path.jobs ? text + " and " + with_separators(path.jobs - named) + " more" : text;
}

std::string makespan_text(const CriticalPath& path) {
  return (path.complete ? "all jobs took " : "not all jobs had ended after ") +
         to_text(path.makespan);
}

std::string summary_text(const Summary& summary, const TextOptions& options) {
  const SystemNouns nouns = SystemNouns::of(options.imported_from);
  std::string text = heading(summary, options.imported_at, nouns) + totals(summary, nouns);
  if (!options.chart.empty()) text += std::string(options.chart) + "\n";
  if (summary.recorded.jobs > 0) {
    text += table(recorded_rows(summary.recorded), 1, 2);
  }
  if (summary.replay.jobs > 0) text += "  " + replay_sentence(summary.replay) + "\n";
  if (summary.recorded.jobs > 0 && options.imported_from.empty()) {
    text +=
        "  This comparison tests the model only if the trace and its cluster are real. The traces "
        "in scenarios/traces are synthetic.\n";
  }
  if (summary.replay.jobs > 0 || summary.recorded.jobs > 0) text += "\n";
  for (AccountTable& one : account_tables(summary)) {
    const std::size_t more =
        one.rows.size() - 1 - std::min(one.rows.size() - 1, options.frameworks_max);
    one.rows.resize(one.rows.size() - more);
    text += table(one.rows, one.text_columns, 2) +
            (more > 0 ? "  and " + with_separators(more) + " more\n\n" : "\n");
  }
  text += frameworks(summary, nouns, options.frameworks_max);
  text += money_table(summary.money, options.frameworks_max);
  text += victims_table(summary, options.frameworks_max);
  text += services_table(summary);
  text += waits(summary, nouns, options.waits_max);
  text += notes(summary, options.frameworks_max);
  text += goals(summary);
  text += violations(summary);
  return text + "digest " + summary.digest.hex() + "\n";
}

}  // namespace meseta
