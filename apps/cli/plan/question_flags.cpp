#include "cli/plan/question_flags.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/jobs_flag.hpp"
#include "cli/flags/module_flags.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "model/reader/endless_run.hpp"
#include "planning/run/speed_hints.hpp"
#include "planning/trials/run_count.hpp"
#include "planning/trials/trial.hpp"
#include "text/output_file.hpp"
#include "text/shell_word.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kQuestionSeedsMax = 10'000;

std::string command_of_question(const CommandLine& line, const Flags& flags) {
  std::string command = "meseta " + line.command + " " + shell_word(flags.argument());
  for (const Flag& flag : line.flags) {
    if (flag.name == "jobs" || flag.name == "json" || flag.name == "out") continue;
    if (flag.value.empty()) {
      if (flags.has(flag.name)) command += " --" + flag.name;
      continue;
    }
    for (const std::string& value : flags.all(flag.name)) {
      command += " --" + flag.name + " " + shell_word(value);
    }
  }
  return command;
}

}  // namespace

CommandLine with_question_flags(CommandLine line, const std::string& seeds) {
  line.argument = "SCENARIO";
  std::string seeds_help = "Seeds to use, at most " + std::to_string(kQuestionSeedsMax) + ".";
  if (line.command != "plan size" && line.command != "plan compact")
    seeds_help += " For recorded Kubernetes states, Meseta chooses the default.";
  line.flags.insert(line.flags.end(),
                    {{.name = "set",
                      .value = "PATH=VALUE",
                      .help = "Replace a value of the scenario, such as cluster.rack-a.count=20.",
                      .repeatable = true},
                     {.name = "seeds", .value = "A..B", .help = seeds_help, .standard = seeds},
                     jobs_flag(),
                     {.name = "json", .help = "Print the answer as one JSON object."},
                     {.name = "out",
                      .value = "DIR",
                      .help = "Folder for answer.json and report.html.",
                      .standard = "none"}});
  return with_authorizer_flag(std::move(line));
}

Flag goal_flag() {
  return {.name = "goal",
          .value = "GOAL",
          .help = "Add a goal to those of the scenario, such as 'waiting.p99 < 1m'.",
          .repeatable = true};
}

Result<planning::Question> read_question(const CommandLine& line, const Flags& flags) {
  const auto seeds = planning::parse_seeds(
      flags.get("seeds").value_or(line.find("seeds")->standard), kQuestionSeedsMax);
  TRY(seeds);
  const auto jobs = jobs_of(flags);
  TRY(jobs);
  if (const auto out = flags.get("out")) {
    TRY(check_folder("--out", *out));
  }
  std::vector<std::string> warnings;
  std::vector<std::string> overrides = flags.all("set");
  auto plan = planning::plan_trial(flags.argument(), overrides, &warnings);
  // A subcommand with --at looks at a single moment, so it accepts a scenario without a duration.
  // We supply a duration of one hour, or up to --at if that is later.
  if (!plan && line.find("at") != nullptr && lacks_duration(flags.argument(), overrides)) {
    const auto at = parse_duration(flags.get("at").value_or(""));
    const std::string duration = print_duration(std::max(at.value_or(0), hours(1).ns));
    overrides.push_back("duration=" + duration);
    plan = planning::plan_trial(flags.argument(), overrides, &warnings);
    warnings.push_back("the scenario has no duration, so a simulation ends after " + duration);
  }
  TRY(plan);
  for (const std::string& warning : warnings) complain("warning: " + warning);
  TRY(planning::add_goals(*plan, flags.all("goal")));
  return planning::Question{.command = command_of_question(line, flags),
                            .overrides = overrides,
                            .plan = *std::move(plan),
                            .seeds = *seeds,
                            .jobs = *jobs,
                            .json = flags.has("json"),
                            .out = flags.get("out"),
                            .shown = std::make_shared<planning::RunCount>(terminal()),
                            .seeds_given = flags.has("seeds")};
}

void suggest_detail(const planning::Question& question) {
  for (const std::string& hint : planning::speed_hints(question.plan.scenario)) complain(hint);
}

std::vector<std::string> listed_values(const Flags& flags, const std::string& name) {
  std::vector<std::string> values;
  for (const std::string& list : flags.all(name)) {
    for (std::size_t at = 0; (at = list.find_first_not_of(", \t\r\n", at)) != std::string::npos;) {
      const std::size_t end = std::min(list.find_first_of(", \t\r\n", at), list.size());
      values.push_back(list.substr(at, end - at));
      at = end;
    }
  }
  return values;
}

Result<std::uint64_t> share_in(const Flags& flags, const std::string& name,
                               const std::string& default_value) {
  const std::string text = flags.get(name).value_or(default_value);
  if (const auto share = parse_odds(text)) return static_cast<std::uint64_t>(*share);
  return invalid_value("--" + name, text, "a percentage up to 100%, such as " + default_value);
}

Flag seed_share_flag() {
  return {.name = "share",
          .value = "PERCENT",
          .help = "Share of the seeds that must meet all goals.",
          .range = "0.0001% to 100%",
          .standard = "95%"};
}

Result<std::uint64_t> seed_share_in(const Flags& flags) {
  auto share = share_in(flags, "share", "95%");
  if (share && *share == 0) return refuse("--share: expected a percentage above 0%");
  return share;
}

}  // namespace meseta::cli
