#include "engine/loop/replay.hpp"

#include <algorithm>
#include <cstdio>
#include <optional>
#include <utility>

#include "backends/sim/world_options.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/replay/mapped_file.hpp"
#include "cli/replay/replay.hpp"
#include "engine/base/try.hpp"
#include "engine/event/history.hpp"
#include "model/results/measure.hpp"
#include "model/workload/custom_policies.hpp"
#include "model/workload/volume_churn.hpp"
#include "modules/loader/modules.hpp"
#include "planning/check/history_diff.hpp"
#include "planning/run/crash_report.hpp"
#include "planning/run/direct_replay.hpp"
#include "planning/run/progress.hpp"
#include "planning/run/simulation.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

namespace {

struct ReplayPlan {
  std::string path;
  std::uint64_t until = UINT64_MAX;
  bool print = false;
};

// The progress and the result of a replay.
struct ReplayResult {
  std::uint64_t events = 0;
  Duration simulated;
  Digest digest;
  // A description of the error that was found in the history, or empty if there was none.
  std::string problem;
};

Result<Scenario> scenario_of(const HistoryHead& head) {
  auto decoded = decode_scenario(head.configuration, head.encoding);
  if (!decoded)
    return refuse(
        "cannot read the scenario in this history; replay the history with the version that wrote "
        "it");
  Scenario scenario = std::move(*decoded);
  TRY(process_modules().check_policy(scenario.policy.allocator));
  const std::vector<std::string> known = custom_policies();
  for (const FrameworkSpec& framework : scenario.frameworks) {
    if (framework.policy.empty() || framework.runs_services()) continue;
    if (framework.policy == VolumeChurn::kName) continue;
    if (std::count(known.begin(), known.end(), framework.policy) > 0) continue;
    return refuse("unknown framework policy '" + framework.policy +
                  "'; replay the history with the program that wrote it");
  }
  return scenario;
}

// Calls `next` until the history ends or plan.until is reached, and prints each event or shows the
// progress. `next` returns the next event of the history, or nothing at the end.
template <class Next>
Result<ReplayResult> feed(const ReplayPlan& plan, planning::Progress& progress, Next next) {
  ReplayResult replayed;
  std::optional<Time> start;
  while (replayed.events < plan.until) {
    const std::optional<Handled> handled = next();
    if (!handled) break;
    if (!start) start = handled->now;
    replayed.events = handled->number;
    replayed.simulated = std::max(replayed.simulated, handled->now - *start);
    if (plan.print) {
      if (print_out(print(*handled) + "\n", Met) != Met) return refuse("");
    } else if (handled->number % 8192 == 0 && progress.due()) {
      progress.show({.simulated = replayed.simulated, .events = handled->number});
    }
  }
  return replayed;
}

Result<ReplayResult> replay_events(const ReplayPlan& plan, const Scenario& scenario,
                                   HistoryReader& reader, planning::Progress& progress) {
  planning::ReplayCast cast(scenario);
  Replay replay(reader, cast.factory());
  const planning::CrashReport crash("meseta replay " + plan.path, replay.dispatcher());
  auto replayed = feed(plan, progress, [&] { return replay.step(); });
  TRY(replayed);
  replayed->digest = replay.dispatcher().digest();
  replayed->problem = replay.problem();
  return replayed;
}

// Replays the history of a run with `detail: placement`. The recorded events are only read, not fed
// to components. The digest comes from simulating the scenario a second time.
Result<ReplayResult> rerun_scenario(const ReplayPlan& plan, const Scenario& scenario,
                                    HistoryReader& reader, planning::Progress& progress) {
  Bodies bodies;
  std::uint64_t number = 0;
  auto replayed = feed(plan, progress, [&]() -> std::optional<Handled> {
    auto read = reader.next(bodies);
    if (!read) return std::nullopt;
    return Handled{++number, read->now, read->target, std::move(read->event)};
  });
  TRY(replayed);
  const auto until = reader.end() ? std::nullopt : std::optional(replayed->events);
  const planning::DirectReplay again =
      planning::replay_directly(scenario, until, "meseta replay " + plan.path, progress);
  replayed->events = again.events;
  replayed->digest = again.digest;
  replayed->problem = reader.damage();
  return replayed;
}

// Returns a sentence about a known change between releases that can explain a different digest for
// this scenario, or an empty string if there is none.
const char* known_change(const Scenario& scenario) {
  if (!scenario.slurm) return "";
  return " Since 0.4.0, Slurm's backfilling ignores running jobs on nodes that the waiting job "
         "cannot use, so a history with several partitions that was written by 0.3.0 can replay "
         "differently.";
}

int replay_one(const ReplayPlan& plan, std::string_view bytes) {
  const auto about = [&](const std::string& message) { return plan.path + ": " + message; };
  HistoryReader reader(bytes);
  const auto head = reader.head();
  if (!head) return bad_input(about(head.error().message));
  const auto scenario = scenario_of(*head);
  if (!scenario) return bad_input(about(scenario.error().message));

  const auto replayed = [&] {
    const Terminal screen = terminal();
    planning::Progress progress(screen.err && !plan.print, screen.width);
    const bool direct = (head->features & kDirectFeature) != 0;
    return (direct ? rerun_scenario : replay_events)(plan, *scenario, reader, progress);
  }();
  // Writing to stdout failed, and print_out() has already reported the error.
  if (!replayed) return BadInput;
  const std::string outcome = scenario->name + ", seed " + std::to_string(head->seed) + ": " +
                              with_separators(replayed->events) + " events, " +
                              to_text(replayed->simulated) + " replayed\ndigest " +
                              replayed->digest.hex() + "\n";
  // The history has an error, but the results up to the error are valid and are printed.
  if (!replayed->problem.empty()) {
    complain(about(replayed->problem));
    return print_out(outcome, BadInput);
  }
  const bool whole = reader.end().has_value();
  if (plan.until != UINT64_MAX && replayed->events < plan.until) {
    return bad_input("--until: '" + std::to_string(plan.until) + "': " + plan.path + " has only " +
                     std::to_string(replayed->events) + " events");
  }
  if (whole &&
      (reader.end()->events != replayed->events || reader.end()->digest != replayed->digest)) {
    std::fprintf(
        stderr,
        "meseta: %s: the digests differ: %s after %llu events in the history, %s after "
        "%llu events in the replay; was the history written by another version of meseta?%s\n",
        plan.path.c_str(), reader.end()->digest.hex().c_str(),
        static_cast<unsigned long long>(reader.end()->events), replayed->digest.hex().c_str(),
        static_cast<unsigned long long>(replayed->events), known_change(*scenario));
    return print_out("digest " + replayed->digest.hex() + "\n", Violated);
  }
  return print_out(outcome, Met);
}

int replay(const Flags& flags) {
  ReplayPlan plan{.path = flags.argument(), .print = flags.has("print")};
  if (const auto text = flags.get("until")) {
    const auto until = parse_number("--until", *text);
    if (!until) return bad_input(until.error().message);
    plan.until = *until;
  }
  const auto other = flags.get("diff");
  if (other && plan.print) return bad_input("--print and --diff cannot be combined");
  const auto file = MappedFile::open(plan.path);
  if (!file) return bad_input(file.error().message);
  if (!other) return replay_one(plan, (*file)->bytes());

  const auto other_file = MappedFile::open(*other);
  if (!other_file) return bad_input(other_file.error().message);
  const auto diff = planning::history_diff({plan.path, (*file)->bytes()},
                                           {*other, (*other_file)->bytes()}, plan.until);
  if (!diff) return bad_input(diff.error().message);
  return print_out(diff->text, diff->same ? Met : Missed);
}

}  // namespace

Command replay_command() {
  static const CommandLine kLine = with_authorizer_flag(
      {.command = "replay",
       .argument = "HISTORY",
       .summary = "Replay a run's history and compare the digests.",
       .about = "HISTORY is a file written by `meseta run --history`. The exit status is 0 if the "
                "digests are equal, 1 if --diff found a difference, 2 for invalid input such as a "
                "damaged history, and 3 if the digests differ.",
       .flags = {
           {.name = "until",
            .value = "N",
            .help = "Stop after event N, and print the digest at that point.",
            .standard = "the last event"},
           {.name = "print", .help = "Print each event."},
           {.name = "diff",
            .value = "FILE",
            .help = "Compare with another history instead, and print the first event that differs.",
            .standard = "none"},
       }});
  return {Purpose::Simulate, &kLine, replay};
}

}  // namespace meseta::cli
