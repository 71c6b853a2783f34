// `meseta plan fit`: how many more tasks of a shape fit, now and after the loss of a domain?
#include "cli/plan/fit_copies.hpp"
#include "cli/plan/fit_file.hpp"
#include "cli/plan/plan_commands.hpp"
#include "cli/plan/question_flags.hpp"
#include "cli/plan/state_source.hpp"

namespace meseta::cli::planning {

using namespace meseta::planning;

namespace {

int answer_fit(const Flags& flags) {
  const auto question = read_question(*plan_fit_command().line, flags);
  if (!question) return bad_input(question.error().message);
  const auto files = read_wanted_files(flags, question->plan.scenario);
  if (!files) return bad_input(files.error().message);
  if (!files->workloads.empty()) return answer_fit_of_files(*question, flags, *files);
  const auto task = read_wanted_task(flags, question->plan.scenario);
  if (!task) return bad_input(task.error().message);
  const auto copies = count_copies(*question, flags, *task);
  if (!copies) return bad_input(copies.error().message);
  return deliver(*question, copies->answer, copies->write);
}

CommandLine line_of_fit() {
  CommandLine line{
      .command = "plan fit",
      .summary = "Count how many more tasks fit, now and after the loss of a failure domain.",
      .about =
          "The tasks of a lost domain are placed first. Placement rules, priorities, quotas and "
          "reservations count. With --file, the exit status is 1 if the workloads do not fit.",
      .flags = wanted_task_flags()};
  const std::vector<Flag> files = wanted_file_flags();
  line.flags.insert(line.flags.begin() + 1, files.begin(), files.end());
  line.flags.push_back(
      {.name = "failure-domain",
       .value = "KIND",
       .help = "Agents that fail together: those with the same domain, region, zone, level:N (the "
               "first N names of the domain), attribute:NAME or class, or each agent.",
       .standard = "domain if there are several, else agent"});
  line.flags.push_back(StateSource::flag());
  return with_question_flags(std::move(line), "1..10");
}

}  // namespace

}  // namespace meseta::cli::planning

namespace meseta::cli {

Command plan_fit_command() {
  static const CommandLine kLine = planning::line_of_fit();
  return {Purpose::Simulate, &kLine, planning::answer_fit};
}

}  // namespace meseta::cli
