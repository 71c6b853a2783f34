#include "cli/sweep/sweep.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <sstream>
#include <thread>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/jobs_flag.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/sweep/sweep_flags.hpp"
#include "engine/base/try.hpp"
#include "planning/sweep/sweep_files.hpp"
#include "planning/sweep/sweep_page.hpp"
#include "planning/sweep/sweep_text.hpp"
#include "planning/sweep/sweeper.hpp"
#include "planning/trials/in_parallel.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

std::string sweep_html(const planning::SweepFindings& findings) {
  return planning::figure_page_html(planning::sweep_page(findings));
}

// Returns a hash that is equal in all processes that would write identical result files.
std::string results_hash(const planning::SweepFindings& findings) {
  Digest digest;
  const auto fold = [&](const std::string& text) { digest.fold_bytes(text.data(), text.size()); };
  fold(findings.plan().command);
  for (const planning::Cell& cell : findings.plan().cells) fold(cell.key);
  for (const planning::Row& row : findings.rows()) fold(row.error);
  return digest.hex();
}

// Writes the result files while holding a claim, so that only one process writes at a time. The
// process with MPI rank 0 always writes. The others write only if no process has written these
// results yet, so that the files exist even if rank 0 has died.
Result<void> write_results(const planning::SweepFindings& findings, planning::RowFolder& folder) {
  const std::string claim = "results";
  const std::string written_path = folder.path() + "/" + claim;
  const std::string identity = results_hash(findings);
  for (;;) {
    if (!findings.plan().speaks && planning::bytes_of_file(written_path) == identity) return {};
    const Result<bool> own = folder.claims().take(claim);
    TRY(own);
    if (*own) break;
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  for (const auto& [name, bytes_of] : {std::pair{"runs.csv", &planning::runs_csv},
                                       {"runs.jsonl", &planning::runs_json_lines},
                                       {"cells.csv", &planning::cells_csv},
                                       {"cells.jsonl", &planning::cells_json_lines},
                                       {"report.html", &sweep_html}}) {
    folder.claims().beat();
    auto written = write_file(findings.plan().out.value_or("") + "/" + name, bytes_of(findings));
    if (!written) return written;
  }
  auto noted = write_file(written_path, identity);
  folder.claims().release(claim);
  return noted;
}

void warn_of_cells(const planning::SweepPlan& plan) {
  std::set<std::string> reported;
  for (const planning::Cell& cell : plan.cells) {
    for (const std::string& warning : cell.warnings) {
      if (reported.insert(warning).second) complain("warning: " + warning);
    }
  }
  // A suggested setting would apply to all cells, so print only the hints that every cell has.
  std::istringstream hints(plan.cells.front().hint);
  for (std::string hint; std::getline(hints, hint);) {
    const auto has_it = [&](const planning::Cell& cell) {
      return cell.hint.find(hint) != std::string::npos;
    };
    if (std::ranges::all_of(plan.cells, has_it)) complain(hint);
  }
}

int sweep(const Flags& flags) {
  auto plan = plan_sweep(flags);
  if (!plan) return bad_input(plan.error().message);
  if (plan->speaks) warn_of_cells(*plan);
  std::optional<planning::RowFolder> folder;
  if (plan->out) {
    if (auto created = make_folder(folder.emplace(*plan).path()); !created)
      return bad_input(created.error().message);
  }
  auto swept = planning::sweep_needed_seeds(*plan, folder ? &*folder : nullptr);
  if (!swept) return bad_input(swept.error().message);
  const planning::SweepFindings findings(*plan, std::move(swept->rows));
  if (folder) {
    if (auto written = write_results(findings, *folder); !written)
      return bad_input(written.error().message);
  }
  if (swept->simulated < plan->runs()) {
    complain("this process simulated " + with_separators(swept->simulated) + " of " +
             with_separators(plan->runs()) + " runs, and found the others in " +
             plan->out.value_or(""));
  }
  // Only rank 0 reports the result, because mpirun kills all ranks as soon as one of them exits
  // with a nonzero status.
  if (!plan->speaks) return Met;
  const bool failed = std::any_of(
      findings.rows().begin(), findings.rows().end(),
      [](const planning::Row& row) { return !row.error.empty() || !row.violations.empty(); });
  return print_out(
      plan->json ? planning::cells_json_lines(findings) : planning::sweep_text(findings),
      failed ? Violated : Met);
}

}  // namespace

Command sweep_command() {
  static const CommandLine kLine = with_authorizer_flag(
      {.command = "sweep",
       .argument = "SCENARIO",
       .summary = "Run a scenario with many values and seeds, and compare the results.",
       .about = "Each combination of values is a cell, and each cell runs with each seed. With "
                "--out, the same command continues an interrupted sweep, and several processes, "
                "such as those started by mpirun or srun, can share the runs.\n\n"
                "The exit status is 0 even if cells miss goals, 2 for invalid input, and 3 if a "
                "run crashed or violated an invariant.",
       .flags = {
           {.name = "vary",
            .value = "PATH=A,B,C",
            .help = "Values to try, such as cluster.*.count=10,20,40 or traces.scale=0.5..2:0.25.",
            .repeatable = true},
           {.name = "seeds",
            .value = "A..B",
            .help = "Range of seeds to run for each cell, or a single seed. A sweep has at most "
                    "100,000 runs.",
            .standard = "1..10, or 1..2 if the first two seeds agree on a replayed log"},
           {.name = "set",
            .value = "PATH=VALUE",
            .help = "Override a value in the scenario for all cells.",
            .repeatable = true},
           {.name = "show",
            .value = "FIGURE",
            .help = "Figure to show in the table and the charts, named as in a goal, such as "
                    "'waiting.p99 for web'.",
            .repeatable = true,
            .standard = "monthly cost, waiting times and utilization"},
           {.name = "out",
            .value = "DIR",
            .help =
                "Folder for the results: report.html, and runs and cells as CSV and JSON lines.",
            .standard = "none"},
           {.name = "json", .help = "Print one JSON object for each cell."},
           jobs_flag(),
           {.name = "take-over-after",
            .value = std::string(kDuration),
            .help = "Take over the runs of another process after it has shown no activity for this "
                    "long.",
            .range = "2s to 24h",
            .standard = "1m"},
       }});
  return {Purpose::Simulate, &kLine, sweep};
}

}  // namespace meseta::cli
