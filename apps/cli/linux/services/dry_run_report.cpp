#include "cli/linux/services/dry_run_report.hpp"

#include "cli/linux/cluster/master_command.hpp"
#include "model/results/measure.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

using DryRunAnswer = DryRunReport::Answer;

std::vector<std::string> first_findings(std::vector<std::string> all, std::size_t most) {
  if (all.size() <= most) return all;
  all[most] = "and " + with_separators(all.size() - most) + " more";
  all.resize(most + 1);
  return all;
}

std::string findings_text(const std::string& head, const std::vector<std::string>& lines = {}) {
  constexpr std::size_t kLinesMax = 100;
  std::string text = report_line(head);
  for (const std::string& line : first_findings(lines, kLinesMax)) text += "  " + report_line(line);
  return text;
}

void report_fit(const planning::DryRun& dry_run, bool hides_victims, DryRunReport& to) {
  std::string word = "unknown; the simulation timed out, see --simulation-timeout";
  if (dry_run.finished && dry_run.unfit_reasons.empty()) {
    to.fits = DryRunAnswer::Yes;
    word = dry_run.unchecked.empty() ? "yes" : "only if the following exist (not checked)";
  } else if (dry_run.finished && hides_victims && !dry_run.exceeds_team_limit) {
    word = "unknown; it fits only if the master preempts more than you can see";
  } else if (dry_run.finished) {
    to.fits = DryRunAnswer::No;
    word = "no";
  }
  to.text += findings_text(
      "Fits: " + word, to.fits == DryRunAnswer::Yes ? dry_run.unchecked : dry_run.unfit_reasons);
  if (dry_run.unrelated.empty()) return;
  to.text += findings_text("Already incomplete, and not in the file:", dry_run.unrelated);
}

void report_victims(const std::vector<std::string>& victims, DryRunReport& to) {
  const bool known = to.fits != DryRunAnswer::Unknown;
  std::string word = known ? "nothing" : "unknown";
  if (known) to.avoids_preemption = DryRunAnswer::Yes;
  if (!victims.empty()) {
    to.avoids_preemption = DryRunAnswer::No;
    word = (known ? "" : "at least ") + counted(victims.size(), "task");
  }
  to.text += findings_text("Preempts: " + word, victims);
}

void report_losses(const planning::DomainLosses& losses, DryRunReport& to) {
  if (to.fits != DryRunAnswer::Yes) {
    to.survives = to.fits;
    to.text += findings_text("Survives a loss: not simulated, because the change must fit first");
    return;
  }
  std::vector<std::string> lines;
  for (const planning::DomainLosses::Harm& harm : losses.harms) {
    for (const std::string& line : harm.lines)
      lines.push_back("without " + harm.domain + ": " + line);
  }
  std::string word = "unknown";
  if (!lines.empty()) {
    to.survives = DryRunAnswer::No;
    word =
        "no, in " + with_separators(losses.harms.size()) + " of " + counted(losses.domains, "case");
  } else if (losses.left_out.empty()) {
    to.survives = DryRunAnswer::Yes;
    word = "yes";
  }
  to.text += findings_text("Survives the loss of any one " + losses.noun + ": " + word, lines);
  if (losses.left_out.empty()) return;
  constexpr std::size_t kNamesMax = 20;
  to.text +=
      findings_text("Left out: the recovery from the loss of " +
                    join_texts(first_findings(losses.left_out, kNamesMax), ", ") + "; " +
                    (losses.failure.empty() ? "the simulation timed out, see --simulation-timeout"
                                            : losses.failure));
}

}  // namespace

DryRunReport report_of(const planning::DryRun& dry_run, const planning::ClusterImage& cluster) {
  DryRunReport report{.text = "Simulated on " + counted(cluster.agents.size(), "agent") + " with " +
                              counted(cluster.task_count, "task") + ".\n"};
  report_fit(dry_run, cluster.hides_victims, report);
  report_victims(dry_run.victims, report);
  report_losses(dry_run.losses, report);
  if (!dry_run.warnings.empty()) report.text += findings_text("Warnings:", dry_run.warnings);
  for (const std::string& gap : cluster.gaps) report.text += findings_text("Left out: " + gap);
  if (dry_run.lacks_abilities)
    report.text += findings_text(
        "Left out: whether agents can run these services, because agents older than 0.4.0 do not "
        "report their abilities");
  if (cluster.gaps.empty() && !dry_run.lacks_abilities) report.has_full_view = DryRunAnswer::Yes;
  report.text +=
      "Assumed: programs start and work, jobs finish, canaries are promoted, other frameworks "
      "launch nothing";
  report.text += dry_run.victims.empty() ? ".\n" : " and set no away_max.\n";
  return report;
}

}  // namespace meseta::cli
