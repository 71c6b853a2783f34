// `meseta drain` and `meseta deactivate` take an agent out of service, and `meseta reactivate`
// returns the agent to service.
#include <set>
#include <thread>

#include "backends/linux/io/os/percent.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/drain_data.hpp"
#include "cli/linux/cluster/drain_effects.hpp"
#include "cli/linux/cluster/drain_progress.hpp"
#include "cli/linux/cluster/held_data.hpp"
#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

namespace {

// For this long after a change, a page of the master may still show the state from before the
// change.
constexpr Duration kPageAgeMax = seconds(2);

// Waits until the agent is drained, or removed if `gone` is true, and then returns an empty string.
// If the `at_least` of a service blocks the drain, returns a description of that service instead.
// The wait continues while no master answers, because the next leader continues the drain.
Result<std::string> await_drained(MasterQuery& master, const KnownAgent& agent, Duration timeout,
                                  bool gone, DrainEffects& effects) {
  DrainProgress progress;
  for (const planning::Stopwatch watch;; std::this_thread::sleep_for(kDrainPoll)) {
    const bool fresh = watch.elapsed() > kPageAgeMax;
    const auto page = master.get("/slaves", "slave_id=" + percent_encoded(agent.id));
    if (page) {
      const std::vector<KnownAgent> found = agents_named(*page, agent.id);
      const std::string state = found.empty() ? "removed" : state_of_agent(found.front().entry);
      if (state == (gone ? "removed" : "drained")) return "";
      if (state == "removed" || (state == "active" && fresh)) {
        return refuse("the agent " + agent.hostname + " was " +
                      (found.empty() ? "removed" : "reactivated") + " while it was draining");
      }
      progress.waits_for(found.front());
    }
    const bool is_late = watch.elapsed() >= timeout;
    if (std::string wait_reason = effects.wait_reason(is_late); !wait_reason.empty())
      return wait_reason;
    if (!is_late) continue;
    TRY(page);
    return refuse("the agent " + agent.hostname + " is still draining after " +
                  print_duration(timeout.ns) + "; see `meseta agents` and `meseta tasks`");
  }
}

// Fails if several agents have this hostname. Other commands resolve such a hostname to the
// connected agent, but for --mark-gone the user more likely means an agent that is not connected.
Result<void> check_only_agent(MasterQuery& master, const std::string& hostname) {
  const auto page = page_of_agents(master, hostname);
  TRY(page);
  std::set<std::string> ids;
  for (const char* const list : {"slaves", "recovered_slaves", "unreachable_slaves"}) {
    for (const Json entry : list_in(*page, list)) {
      if (equals_ignoring_case(text_in(entry, "hostname"), hostname))
        ids.insert(text_in(entry, "id"));
    }
  }
  if (ids.size() <= 1) return {};
  return refuse(std::to_string(ids.size()) + " agents have the hostname '" + hostname +
                "', and --mark-gone cannot be undone; use an id from `meseta agents`");
}

// Moves the volumes of services off the agent if --move-data is given, and otherwise warns about
// instances that will stay down. Returns the reason why the drain must not start, or an empty
// string if it may start. Volumes are moved before the drain, so that an instance whose move fails
// can restart on this agent.
Result<std::string> move_data_or_warn(const MasterQuery& master, const KnownAgent& agent,
                                      const Flags& flags) {
  if (!flags.has("move-data")) {
    // Skip the warning with --mark-gone. In that case guard_loss() has already listed the volumes,
    // and they cannot be moved once the agent is gone.
    if (!flags.has("mark-gone")) warn_of_stranded_instances(master, agent);
    return "";
  }
  auto failure = move_data_away(master, agent);
  if (!failure || !failure->empty()) return failure;
  auto left = volume_left_on(master, agent);
  if (!left || left->empty()) return left;
  const std::string text = "the volume " + *left +
                           " does not belong to any service that you can see, and stays on " +
                           agent.hostname;
  if (flags.has("mark-gone")) return text;
  complain(without_controls("warning: " + text));
  return "";
}

Result<int> drain(MasterQuery& master, const Flags& flags) {
  const auto timeout = duration_in(flags, "timeout", kDrainTimeout, {"1s", "7d"});
  TRY(timeout);
  const auto grace = duration_in(flags, "max-grace-period", "7d", {"0s", "7d"});
  TRY(grace);
  const bool gone = flags.has("mark-gone");
  if (gone) TRY(check_only_agent(master, flags.argument()));
  const auto agent = find_agent(master, flags.argument());
  TRY(agent);
  std::vector<std::pair<std::string, std::string>> fields{{"agent_id", agent->id_json()}};
  if (gone) fields.emplace_back("mark_gone", "true");
  DrainEffects effects(master, {agent->hostname});
  if (flags.has("max-grace-period") && !flags.has("force") &&
      !effects.protected_service().empty()) {
    return refuse("--max-grace-period could take " + effects.protected_service() +
                  " below its at_least setting; omit the flag, or add --force");
  }
  if (gone) {
    TRY(guard_loss("drain", flags,
                   loss_of_agent(master, *agent,
                                 "Drain " + agent->hostname + ", and permanently remove its agent",
                                 flags.has("move-data"))));
  }
  const auto held_up = move_data_or_warn(master, *agent, flags);
  TRY(held_up);
  if (!held_up->empty()) {
    complain(without_controls(*held_up + "; the agent is not drained"));
    return Missed;
  }
  // The master treats a drain that has a maximum grace period as forced and ignores `at_least`, so
  // --force also sends this field.
  if (flags.has("max-grace-period") || flags.has("force")) {
    fields.emplace_back("max_grace_period",
                        json_object({{"seconds", std::to_string(grace->ns / seconds(1).ns)},
                                     {"nanos", std::to_string(grace->ns % seconds(1).ns)}}));
  }
  TRY(master.change("DRAIN_AGENT", json_object(fields), Repeat::Never));
  if (flags.has("detach"))
    return print_out(report_line("Draining the agent " + agent->hostname), Met);
  const auto wait_reason = await_drained(master, *agent, *timeout, gone, effects);
  TRY(wait_reason);
  if (!wait_reason->empty()) return report_stuck_drain(*wait_reason);
  effects.warn_of_degraded();
  return print_out(
      report_line("Drained the agent " + agent->hostname + (gone ? " and marked it gone" : "")),
      Met);
}

Result<std::string> deactivate(MasterQuery& master, const Flags& flags) {
  const auto agent = find_agent(master, flags.argument());
  TRY(agent);
  TRY(master.change("DEACTIVATE_AGENT", json_object({{"agent_id", agent->id_json()}}),
                    Repeat::Never));
  return report_line("Deactivated the agent " + agent->hostname);
}

Result<std::string> reactivate(MasterQuery& master, const Flags& flags) {
  const auto agent = find_agent(master, flags.argument());
  TRY(agent);
  TRY(master.change("REACTIVATE_AGENT", json_object({{"agent_id", agent->id_json()}}),
                    Repeat::Never));
  return report_line("Reactivated the agent " + agent->hostname);
}

}  // namespace

std::vector<Command> drain_commands() {
  return {
      command_with_status<drain>(
          {.command = "drain",
           .argument = "AGENT",
           .summary = "Stop placing tasks on an agent, and kill its tasks.",
           .about = "AGENT is an id or a hostname. The command waits until the tasks have ended "
                    "and their frameworks have acknowledged that. Service instances in a namespace "
                    "are first given time to move. The exit status is 1 if a service's at_least "
                    "prevents an instance from stopping. `meseta reactivate` undoes the drain.",
           .flags = {{.name = "max-grace-period",
                      .value = std::string(kDuration),
                      .help = "Maximum time that a task is given to exit on its own. It also "
                              "limits the time that a service instance in a namespace is given to "
                              "move beforehand. 0s kills all tasks immediately.",
                      .range = "0s to 7d",
                      .standard =
                          "each task's grace period, and the master's --services-drain-timeout"},
                     {.name = "force",
                      .help = "Drain even if services drop below their at_least setting."},
                     {.name = "move-data",
                      .help = "First move the data of services to other agents, as `meseta data "
                              "move` does. --detach and --timeout do not apply to this step."},
                     {.name = "mark-gone",
                      .help = "Remove the agent when it is drained. The data on the agent is "
                              "listed first. This cannot be undone."},
                     yes_flag("drain"),
                     {.name = "detach", .help = "Do not wait."},
                     {.name = "timeout",
                      .value = std::string(kDuration),
                      .help = "Time to wait for the drain. After that, the command fails, but "
                              "draining continues.",
                      .range = "1s to 7d",
                      .standard = kDrainTimeout}}}),
      command_of<deactivate>({.command = "deactivate",
                              .argument = "AGENT",
                              .summary = "Stop placing tasks on an agent. Its tasks keep running.",
                              .about = "AGENT is an id or a hostname."}),
      command_of<reactivate>({.command = "reactivate",
                              .argument = "AGENT",
                              .summary = "Offer a drained or deactivated agent again.",
                              .about = "AGENT is an id or a hostname."})};
}

}  // namespace meseta::cli
