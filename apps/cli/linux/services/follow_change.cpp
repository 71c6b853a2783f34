#include "cli/linux/services/follow_change.hpp"

#include <set>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/services/change_goal.hpp"
#include "cli/linux/services/progress_lines.hpp"
#include "cli/linux/services/warning_lines.hpp"
#include "engine/base/try.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kDefaultWait = "10m";

// Checks that the running services really match the file, by confirming that submitting the file
// again would change nothing. Returns `end` if so, and otherwise a failure.
ChangeEnd confirmed_end(SchedulerLink& link, const RequestedChange& asked, ChangeEnd end) {
  const auto preview = link.preview(asked);
  if (!preview)
    return {false, "cannot confirm that the change is still in effect: " + preview.error().message};
  for (const auto& [name, keys] : preview->keys) {
    if (!keys.empty()) return ChangeEnd::superseded(name, "differs in " + join_texts(keys, ", "));
  }
  return end;
}

}  // namespace

CommandLine with_wait(CommandLine line) {
  line.flags.push_back({.name = "wait",
                        .value = std::string(kDuration),
                        .help = "How long to wait for the change to complete. With 0s, wait only "
                                "until the scheduler has stored the change.",
                        .range = "0s to 7d",
                        .standard = kDefaultWait});
  return line;
}

Result<Duration> wait_in(const Flags& flags) {
  return duration_in(flags, "wait", kDefaultWait, {"0s", "7d"});
}

Result<int> follow_change(SchedulerLink& link, const RequestedChange& asked, Duration wait) {
  const auto answer = link.submit(asked);
  TRY(answer);
  const int printed = print_out(folded_lines(answer->lines), Met);
  if (printed != Met || wait == Duration{}) return printed;
  ChangeGoal goal(asked.change, answer->effects);
  ProgressLines progress;
  std::set<std::string> problems;
  WarningLines warnings;
  for (const planning::Stopwatch watch;;) {
    const auto view = link.watch();
    TRY(view);
    for (const std::string& problem : view->problems) {
      if (problems.insert(problem).second) std::fputs(report_line(problem).c_str(), stderr);
    }
    for (const std::string& line : warnings.next(goal.subjects_in(*view)))
      complain(without_controls(line));
    std::optional<ChangeEnd> end = goal.evaluate(*view);
    if (end && end->complete && goal.assumes_versions() && !asked.change.stack.services.empty()) {
      end = confirmed_end(link, asked, *end);
    }
    if (!end && view->abandoned)
      return refuse("the scheduler has ended; continue with `meseta up`");
    if (!end && watch.elapsed() >= wait) {
      end = {false,
             "the change did not complete within --wait, and the scheduler is still working on it; "
             "see `meseta ps`"};
    }
    const std::string new_lines =
        progress.next(goal.subjects_in(*view), watch.elapsed(), end.has_value());
    if (print_out(new_lines, Met) != Met) return BadInput;
    if (!end) continue;
    if (!end->message.empty()) complain(without_controls(end->message));
    return end->complete ? Met : Missed;
  }
}

}  // namespace meseta::cli
