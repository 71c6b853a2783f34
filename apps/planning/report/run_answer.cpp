#include "planning/report/run_answer.hpp"

#include <algorithm>

#include "model/results/account_text.hpp"
#include "model/results/loss_text.hpp"
#include "model/results/money_figures.hpp"
#include "model/results/summary_text.hpp"
#include "planning/report/figure_words.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

std::string goals_clause(const Summary& summary) {
  if (!summary.violations.empty()) return "the run violated an invariant: ";
  const std::size_t goals = summary.goals.size();
  const auto missed = std::ranges::count(summary.goals, false, &GoalResult::met);
  if (goals == 0) return "";
  if (goals == 1) return missed > 0 ? "the goal is missed: " : "the goal is met: ";
  if (missed == 0) return "all goals are met: ";
  return std::to_string(missed) + " of " + counted(goals, "goal") + (missed == 1 ? " is" : " are") +
         " missed: ";
}

template <class Counts>
std::string load_clause(const Counts& counts, const Spread& waiting, const std::string& noun) {
  std::string text = counted(counts.submitted, noun);
  if (waiting.count > 0) {
    text += " waited " + to_text(waiting.mean) + " on average";
  } else {
    text += counts.submitted == 1 ? " was submitted" : " were submitted";
  }
  const std::uint64_t never = counts.pending + counts.withdrawn;
  return never == 0 ? text : text + " (" + with_separators(never) + " never started)";
}

}  // namespace

std::string run_answer(const Summary& summary, const RunLayout& layout) {
  std::string text = goals_clause(summary) +
                     (summary.replay.jobs > 0 ? "in the simulation, " : "") +
                     (layout.any_jobs ? load_clause(summary.jobs, summary.jobs.waiting, "job")
                                      : load_clause(summary.tasks, summary.waiting, "task"));
  const Utilization& use = summary.utilization;
  const Fraction most = std::max({use.cpus, use.mem, use.gpus});
  text += ", and " + to_text(Measure::fraction(most)) + " of the " +
          (most == use.cpus  ? "CPUs were"
           : most == use.mem ? "memory was"
                             : "GPUs were") +
          " in use";
  if (const Money& money = summary.money; money.priced) {
    text += (money.unpriced_agents > 0 ? ", at a cost of at least " : ", at a cost of ") +
            money_text(money.monthly, money.currency) + " a month";
  }
  return with_capital(text) + "." + replay_error_suffix(summary.replay) +
         caveat_suffix(summary.losses);
}

std::vector<std::string> scenario_assumptions(const Summary& summary) {
  std::vector<std::string> lines{
      (summary.backend == "sim" ? "Simulated with " : "Run on one machine, with real tasks, ") +
      counted(summary.agents, "agent") + " and the seed " + std::to_string(summary.seed) +
      ". Other seeds can give other figures."};
  if (summary.money.priced)
    lines.emplace_back(
        "Each agent is billed for the whole time, whether or not it is used. A month has 730 "
        "hours.");
  if (summary.money.unpriced_agents > 0) lines.push_back(unpriced_note(summary.money));
  return lines;
}

std::vector<std::string> run_assumptions(const Summary& summary, const RunLayout& layout) {
  std::vector<std::string> lines = scenario_assumptions(summary);
  if (!layout.faults.empty()) {
    lines.push_back("The scenario has " + counted(layout.faults.size(), "fault") + ", from " +
                    to_text(layout.faults.front().from) + " on.");
  }
  if (layout.any_jobs)
    lines.emplace_back(
        "Each job has the duration and outcome given in its source, whichever agents it runs on.");
  if (summary.jobs.too_large > 0) {
    lines.push_back("Job wait times exclude " + counted(summary.jobs.too_large, "job") +
                    " for which the cluster is too small.");
  } else if (summary.tasks.pending + summary.tasks.withdrawn > 0) {
    lines.emplace_back(
        "Work that never started counts as waiting until it was withdrawn or the run ended.");
  }
  if (!layout.imported_at.empty()) lines.push_back("The data are from " + layout.imported_at + ".");
  if (summary.replay.jobs > 0 && !layout.imported_from.empty()) {
    lines.push_back(replay_sentence(summary.replay));
  } else if (const RecordedFigures& recorded = summary.recorded; recorded.jobs > 0) {
    lines.push_back("In the trace, " + counted(recorded.jobs, "job") + " waited " +
                    to_text(recorded.waiting.mean) + " on average; in the simulation they waited " +
                    to_text(recorded.simulated_waiting.mean) +
                    ". With a real trace and its cluster, the difference is the model's error. The "
                    "traces in scenarios/traces are synthetic.");
  }
  if (const CriticalPath& path = summary.critical_path; path.jobs > 0) {
    lines.push_back(
        "Unless a job is withdrawn or killed, no cluster can finish the jobs in less than " +
        to_text(path.length) + ", the critical path of " + chain_text(path) + ".");
  }
  return lines;
}

}  // namespace meseta::planning
