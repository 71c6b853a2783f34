// `meseta plan fit` counts how many more tasks of a given shape fit, both in the present cluster
// and after the loss of a failure domain.

#include <utility>

#include "cli/plan/plan_commands.hpp"
#include "cli/plan/print_answer.hpp"
#include "cli/plan/question_flags.hpp"
#include "cli/plan/wanted_files.hpp"
#include "cli/plan/wanted_task.hpp"
#include "engine/base/try.hpp"
#include "planning/answers/fit_answer.hpp"
#include "planning/answers/fit_file_answer.hpp"

namespace meseta::cli {

namespace {

Result<planning::RenderedAnswer> ask_fit_of_files(const planning::Question& question,
                                                  const Flags& flags,
                                                  const planning::Manifests& files) {
  for (const Flag& flag : wanted_task_flags()) {
    if (flags.has(flag.name))
      return refuse("--" + flag.name +
                    ": --file already describes the tasks; expected only one of the two flags");
  }
  planning::FitFileOptions options{.count_in_sentence = flags.has("failure-domain")};
  if (planning::has_one_shape(files)) {
    auto domains = planning::failure_domains(question.plan.scenario, flags.get("failure-domain"));
    TRY(domains);
    options.domains = *std::move(domains);
  } else if (flags.has("failure-domain")) {
    return refuse(
        "--failure-domain: the loss of a domain can be evaluated only for identical tasks; --file "
        "must contain a single workload, which must not run on every agent");
  }
  const auto source = planning::StateSource::read(question, flags);
  TRY(source);
  return planning::answer_fit_of_files(question, *source, files, options);
}

Result<planning::RenderedAnswer> ask_fit(const Flags& flags) {
  const auto question = read_question(*plan_fit_command().line, flags);
  TRY(question);
  const Scenario& scenario = question->plan.scenario;
  const auto files = read_wanted_files(flags, scenario);
  TRY(files);
  if (!files->workloads.empty()) return ask_fit_of_files(*question, flags, *files);
  const auto task = read_wanted_task(flags, scenario);
  TRY(task);
  const auto domains = planning::failure_domains(scenario, flags.get("failure-domain"));
  TRY(domains);
  const auto source = planning::StateSource::read(*question, flags);
  TRY(source);
  return planning::answer_fit(*question, *source, *task, *domains);
}

CommandLine line_of_fit() {
  CommandLine line{
      .command = "plan fit",
      .summary = "Count how many more tasks fit, now and after the loss of a failure domain.",
      .about =
          "The tasks of a lost domain are placed first. Placement rules, priorities, quotas and "
          "reservations are taken into account. With --file, the exit status is 1 if the workloads "
          "do not fit.",
      .flags = wanted_task_flags()};
  const std::vector<Flag> files = wanted_file_flags();
  line.flags.insert(line.flags.begin() + 1, files.begin(), files.end());
  line.flags.push_back({.name = "failure-domain",
                        .value = "KIND",
                        .help = "How to group agents that fail together: by domain, region, zone, "
                                "level:N (the first N parts of the domain), attribute:NAME or "
                                "class. With agent, each agent fails on its own.",
                        .standard = "domain if there are several domains, otherwise agent"});
  line.flags.push_back(planning::StateSource::flag());
  return with_question_flags(std::move(line), "1..10");
}

}  // namespace

Command plan_fit_command() {
  static const CommandLine kLine = line_of_fit();
  return {Purpose::Simulate, &kLine,
          [](const Flags& flags) { return print_answer(ask_fit(flags)); }};
}

}  // namespace meseta::cli
