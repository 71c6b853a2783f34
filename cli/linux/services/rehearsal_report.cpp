#include "cli/linux/services/rehearsal_report.hpp"

#include "cli/linux/cluster/master_command.hpp"
#include "model/results/measure.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

using RehearsedAnswer = RehearsalReport::Answer;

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

void report_fit(const planning::Rehearsal& rehearsal, bool hides_victims, RehearsalReport& to) {
  std::string word = "unknown; the time is over, see --simulation-timeout";
  if (rehearsal.finished && rehearsal.misfits.empty()) {
    to.fits = RehearsedAnswer::Yes;
    word = "yes";
  } else if (rehearsal.finished && hides_victims) {
    word = "unknown; only if the master preempts more than you can see";
  } else if (rehearsal.finished) {
    to.fits = RehearsedAnswer::No;
    word = "no";
  }
  to.text += findings_text("Fits: " + word, rehearsal.misfits);
  if (rehearsal.unrelated.empty()) return;
  to.text += findings_text("Incomplete already, and not in the file:", rehearsal.unrelated);
}

void report_victims(const std::vector<std::string>& victims, RehearsalReport& to) {
  const bool known = to.fits != RehearsedAnswer::Unknown;
  std::string word = known ? "nothing" : "unknown";
  if (known) to.spares = RehearsedAnswer::Yes;
  if (!victims.empty()) {
    to.spares = RehearsedAnswer::No;
    word = (known ? "" : "at least ") + counted(victims.size(), "task");
  }
  to.text += findings_text("Preempts: " + word, victims);
}

void report_losses(const planning::DomainLosses& losses, RehearsalReport& to) {
  if (to.fits != RehearsedAnswer::Yes) {
    to.survives = to.fits;
    to.text += findings_text("Survives a loss: not simulated, as it must fit first");
    return;
  }
  std::vector<std::string> lines;
  for (const planning::DomainLosses::Harm& harm : losses.harms) {
    for (const std::string& line : harm.lines)
      lines.push_back("without " + harm.domain + ": " + line);
  }
  std::string word = "unknown";
  if (!lines.empty()) {
    to.survives = RehearsedAnswer::No;
    word = "no, not that of " + with_separators(losses.harms.size()) + " of " +
           with_separators(losses.domains);
  } else if (losses.left_out.empty()) {
    to.survives = RehearsedAnswer::Yes;
    word = "yes";
  }
  to.text += findings_text("Survives the loss of any one " + losses.noun + ": " + word, lines);
  if (losses.left_out.empty()) return;
  constexpr std::size_t kNamesMax = 20;
  to.text += findings_text(
      "Left out: the recovery from the loss of " +
      separated(first_findings(losses.left_out, kNamesMax), ", ") + "; " +
      (losses.failure.empty() ? "the time is over, see --simulation-timeout" : losses.failure));
}

}  // namespace

RehearsalReport report_of(const planning::Rehearsal& rehearsal,
                          const planning::PresentCluster& cluster) {
  std::size_t tasks = 0;
  for (const planning::PresentAgent& agent : cluster.agents)
    tasks += agent.registration.tasks.size();
  RehearsalReport made{.text = "Simulated on " + counted(cluster.agents.size(), "agent") +
                               " with " + counted(tasks, "task") + ".\n"};
  report_fit(rehearsal, cluster.hides_victims, made);
  report_victims(rehearsal.victims, made);
  report_losses(rehearsal.losses, made);
  for (const std::string& gap : cluster.gaps) made.text += findings_text("Left out: " + gap);
  if (cluster.gaps.empty()) made.sees_all = RehearsedAnswer::Yes;
  made.text +=
      "Assumed: programs work, jobs finish, canaries are promoted, other frameworks launch "
      "nothing";
  made.text += rehearsal.victims.empty() ? ".\n" : " and set no limit of tasks away.\n";
  return made;
}

}  // namespace meseta::cli
