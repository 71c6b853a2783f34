#include "model/results/comparison.hpp"

#include <algorithm>
#include <vector>

#include "engine/resources/json_value.hpp"
#include "model/results/loss_text.hpp"
#include "model/results/money_figures.hpp"
#include "model/results/summary_json.hpp"
#include "text/table.hpp"

namespace meseta {

namespace {

// If there are more frameworks than this, the table has no rows for individual frameworks. The same
// limit applies to roles.
constexpr std::size_t kComparedFrameworksMax = 10;
constexpr std::size_t kDigestDigits = 8;

std::string short_name(const ComparedRun& run) { return run.name.substr(run.name.rfind('/') + 1); }

class ComparisonRows {
 public:
  explicit ComparisonRows(std::span<const ComparedRun> runs) : runs_(runs), rows_{{""}} {
    for (const ComparedRun& run : runs) {
      const bool noted = !run.summary.warnings.empty() || !run.summary.violations.empty();
      rows_.front().push_back(short_name(run) + (noted ? " (!)" : ""));
    }
  }

  template <class Cell>
  void add(const std::string& label, Cell cell) {
    std::vector<std::string>& row = rows_.emplace_back(1, label);
    for (const ComparedRun& run : runs_) row.push_back(cell(run.summary));
  }
  [[nodiscard]] std::string text() const { return table(rows_, 1, 2); }

 private:
  std::span<const ComparedRun> runs_;
  std::vector<std::vector<std::string>> rows_;
};

std::string wait_cell(const Spread& waits, Duration Spread::*which) {
  return waits.count == 0 ? "-" : to_text(waits.*which);
}

std::string percent_cell(Fraction part) { return to_text(Measure::fraction(part)); }

// Adds the rows about costs. `first` holds the costs of the first run. All runs have the same roles
// in the same order, because they share one scenario.
void add_compared_money(const Money& first, ComparisonRows& rows) {
  if (!first.priced) return;
  using Of = const Summary&;
  rows.add("money for the run",
           [&](Of run) { return money_text(run.money.total, first.currency); });
  for (std::size_t i = 0; i < first.roles.size() && first.roles.size() <= kComparedFrameworksMax;
       ++i) {
    rows.add("  of the role " + first.roles[i].role,
             [&](Of run) { return money_text(run.money.roles.at(i).total, first.currency); });
  }
  rows.add("  idle", [&](Of run) { return money_text(run.money.idle, first.currency); });
}

}  // namespace

std::string comparison_text(std::span<const ComparedRun> runs) {
  const Summary& first = runs.front().summary;
  ComparisonRows rows(runs);
  using Of = const Summary&;
  rows.add("simulated time", [](Of run) { return to_text(run.simulated); });
  rows.add("tasks finished", [](Of run) { return with_separators(run.tasks.finished); });
  rows.add("waiting time, mean", [](Of run) { return wait_cell(run.waiting, &Spread::mean); });
  if (first.frameworks_detail.size() <= kComparedFrameworksMax) {
    for (std::size_t i = 0; i < first.frameworks_detail.size(); ++i) {
      rows.add("  of " + first.frameworks_detail[i].name,
               [&](Of run) { return wait_cell(run.frameworks_detail[i].waiting, &Spread::mean); });
    }
  }
  rows.add("waiting time, p99", [](Of run) { return wait_cell(run.waiting, &Spread::p99); });
  rows.add("cpus used", [](Of run) { return percent_cell(run.utilization.cpus); });
  rows.add("mem used", [](Of run) { return percent_cell(run.utilization.mem); });
  const auto uses_gpus = [](const ComparedRun& run) {
    return run.summary.utilization.gpus > Fraction{};
  };
  if (std::any_of(runs.begin(), runs.end(), uses_gpus)) {
    rows.add("gpus used", [](Of run) { return percent_cell(run.utilization.gpus); });
    rows.add("free gpus fragmented", [](Of run) { return percent_cell(run.gpu.fragmentation); });
  }
  if (first.preempts) {
    rows.add("preemptions", [](Of run) { return with_separators(run.preemptions.tasks); });
    rows.add("cpus used for lost work", [](Of run) { return percent_cell(run.preemptions.cpus); });
    if (std::any_of(runs.begin(), runs.end(), uses_gpus)) {
      rows.add("gpus used for lost work",
               [](Of run) { return percent_cell(run.preemptions.gpus); });
    }
  }
  add_compared_money(first.money, rows);
  for (std::size_t i = 0; i < first.goals.size(); ++i) {
    rows.add(first.goals[i].expr, [&](Of run) {
      return (run.goals[i].met ? "met: " : "MISSED: ") + to_text(run.goals[i].value);
    });
  }
  rows.add("digest", [](Of run) { return run.digest.hex().substr(0, kDigestDigits); });

  std::string text = first.scenario + ", seed " + std::to_string(first.seed) + ", backend " +
                     first.backend + "\n" + caveats_text(first.losses) + "\n" + rows.text();
  if (first.money.unpriced_agents > 0) text += "\n" + unpriced_note(first.money) + "\n";
  for (const ComparedRun& run : runs) {
    for (const std::string& what : run.summary.violations)
      text += "\n(!) " + short_name(run) + ": " + what + "\n";
    for (const std::string& what : run.summary.warnings)
      text += "\n(!) " + short_name(run) + ": " + what + "\n";
  }
  return text;
}

std::string comparison_json(std::span<const ComparedRun> runs) {
  std::string json = "{\"runs\": [";
  for (const ComparedRun& run : runs) {
    std::string summary = summary_json(run.summary);
    summary.pop_back();
    json += std::string(&run == runs.data() ? "" : ",\n") +
            "{\"allocator\": " + json_quoted(run.name) + ", \"summary\": " + summary + "}";
  }
  return json + "]}\n";
}

}  // namespace meseta
