#include "cli/commands.hpp"

#include <algorithm>
#include <fstream>
#include <vector>

#include "cli/check/check.hpp"
#include "cli/flags/empty_variables.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/flag_sources.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/flags/shipped_scenarios.hpp"
#include "cli/manual/command_list.hpp"
#include "cli/manual/foreign_words.hpp"
#include "cli/meseta.hpp"
#include "cli/module/module_commands.hpp"
#include "cli/plan/plan_commands.hpp"
#include "cli/replay/replay.hpp"
#include "cli/run/run.hpp"
#include "cli/sweep/sweep.hpp"
#include "cli/trace/trace.hpp"
#include "engine/base/closest.hpp"
#include "planning/check/worker.hpp"

namespace meseta::cli {

namespace {

std::vector<Command>& known_commands() {
  static std::vector<Command> commands{
      run_command(),         plan_command(),         plan_fit_command(),    plan_size_command(),
      plan_drain_command(),  plan_compact_command(), plan_shrink_command(), plan_buy_command(),
      sweep_command(),       check_command(),        replay_command(),      trace_command(),
      module_list_command(), module_new_command(),   completion_command(),  manual_command(),
      help_command(),        version_command(),
  };
  return commands;
}

// If the arguments begin with a two-word subcommand, such as `quota set`, joins the two words into
// one argument.
void join_name(std::vector<std::string>& arguments) {
  auto first = arguments.begin();
  if (*first == "help") first += arguments.size() > 1 && arguments[1] == "--all" ? 2 : 1;
  if (arguments.end() - first < 2 || first[1].starts_with('-')) return;
  // Do not treat a URL as the second word, because the error about an unknown subcommand would then
  // print the URL's password.
  if (first[1].find("://") != std::string::npos) return;
  const bool has_verbs = std::any_of(
      known_commands().begin(), known_commands().end(),
      [&](const Command& command) { return command.line->command.starts_with(*first + " "); });
  if (!has_verbs) return;
  // The second word may instead be a positional argument of the first, as in `fault new_leader`.
  const CommandLine* const group = line_named(*first, known_commands());
  const bool is_verb =
      first[1] == "list" || line_named(*first + " " + first[1], known_commands()) != nullptr;
  if (!is_verb && group != nullptr && !group->argument.empty()) return;
  // `quota list`, for example, means the same as `quota` alone, so `list` is dropped.
  if (first[1] != "list") *first += " " + first[1];
  arguments.erase(first + 1);
}

// Parses the flags like parse_flags(), but every subcommand also accepts --all if --help is given.
Result<Flags> parse_with_help(const CommandLine& line, std::span<const std::string> arguments) {
  auto flags = parse_flags(line, arguments);
  if (flags || line.find("all") != nullptr) return flags;
  CommandLine with_all = line;
  with_all.flags.push_back({.name = "all"});
  if (auto asked = parse_flags(with_all, arguments); asked && asked->has("help")) return asked;
  return flags;
}

// Runs the hidden subcommand `serve-trials`, with which `meseta check` starts its worker processes.
int serve_as_worker(std::span<const std::string> arguments) {
  const auto loaded = parse_flags(with_authorizer_flag({.command = "serve-trials"}), arguments)
                          .and_then(load_modules);
  return loaded ? planning::serve_trials() : bad_input(loaded.error().message);
}

// Returns true if `arguments` are the arguments with which this process was started. Only in that
// case do we know that main() passes its arguments to run_meseta(), so that the program can be
// executed again to start a worker process.
bool are_own_arguments(const std::vector<std::string>& arguments) {
  std::ifstream file("/proc/self/cmdline");
  std::vector<std::string> words;
  for (std::string word; std::getline(file, word, '\0');) words.push_back(word);
  return !words.empty() &&
         std::equal(words.begin() + 1, words.end(), arguments.begin(), arguments.end());
}

}  // namespace

std::span<const Command> commands() { return known_commands(); }

void add_command(const Command& command) {
  known_commands().insert(known_commands().end() - 2, command);
}

std::string unknown_subcommand(const std::string& name) {
  if (const std::string advice = foreign_word_advice(name, commands()); !advice.empty()) {
    return "unknown subcommand '" + name + "'; " + advice;
  }
  if (name.starts_with('-')) {
    return "the subcommand must come before the flag " + name.substr(0, name.find('=')) +
           "; see `meseta help`";
  }
  // Within a group such as `plan`, only the second words are compared. Otherwise the common first
  // word would make unrelated subcommands look similar.
  const std::size_t blank = name.find(' ');
  const std::string prefix = blank == std::string::npos ? "" : name.substr(0, blank + 1);
  std::vector<std::string> names;
  for (const Command& command : commands()) {
    if (command.line->command.starts_with(prefix))
      names.push_back(command.line->command.substr(prefix.size()));
  }
  const std::string_view near = closest(name.substr(prefix.size()), names);
  const std::string group = prefix.empty() ? "" : " " + name.substr(0, blank);
  return "unknown subcommand '" + name + "'; " +
         (near.empty() ? "see `meseta help" + group + "`"
                       : "did you mean '" + prefix + std::string(near) + "'?");
}

int run_meseta(int argc, char** argv) {
  std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  if (arguments.empty()) return bad_input("missing subcommand\n\n" + overview());
  if (arguments.front() == "check") planning::Worker::start_by_fork(!are_own_arguments(arguments));
  join_name(arguments);
  std::string name = arguments.front();
  if (name == "serve-trials") return serve_as_worker(std::span(arguments).subspan(1));
  if (name == "--help" || name == "-h") name = "help";
  if (name == "--version") name = "version";
  for (const Command& command : commands()) {
    if (command.line->command != name) continue;
    auto flags = parse_with_help(*command.line, std::span(arguments).subspan(1));
    if (!flags) return bad_input(flags.error().message);
    if (flags->has("help")) return print_out(help_of(command, flags->has("all")), Met);
    std::vector<const CommandLine*> lines;
    lines.reserve(commands().size());
    for (const Command& other : commands()) lines.push_back(other.line);
    if (auto added = add_sources(*command.line, *flags, lines); !added) {
      return bad_input(added.error().message);
    }
    if (const auto meant = check_empty_variables(*command.line, *flags); !meant) {
      return bad_input(meant.error().message);
    }
    for (const std::string& warning : unknown_variables(*command.line, lines)) {
      complain("warning: " + warning);
    }
    if (const auto loaded = load_modules(*flags); !loaded) {
      return bad_input(flags->placed(loaded.error().message));
    }
    if (command.line->argument == kScenarioArgument) {
      const auto path = find_scenario(flags->argument());
      if (!path) return bad_input(path.error().message);
      flags->set_argument(*path);
    }
    return command.run(*flags);
  }
  return bad_input(unknown_subcommand(name));
}

}  // namespace meseta::cli
