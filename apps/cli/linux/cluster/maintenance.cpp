// `meseta maintenance` schedules maintenance windows for machines, takes the machines down, and
// brings them up again.
#include <arpa/inet.h>

#include <algorithm>
#include <map>
#include <set>
#include <thread>

#include "backends/linux/io/os/percent.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/drain_effects.hpp"
#include "cli/linux/cluster/drain_progress.hpp"
#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/screen.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

constexpr std::string_view kWindows = "/get_maintenance_schedule/schedule/windows";

std::string machine_name(Json machine) {
  const std::string hostname = text_in(machine, "hostname");
  const std::string ip = text_in(machine, "ip");
  return hostname.empty() || ip.empty() ? hostname + ip : hostname + " (" + ip + ")";
}

// Summarizes how frameworks answered the inverse offers for a machine, for example as `1 accepted,
// 0 declined, 2 unanswered`.
std::string inverse_offer_answers(Json draining) {
  std::map<std::string, std::size_t> counts;
  for (const Json status : list_in(draining, "statuses")) ++counts[text_in(status, "status")];
  if (counts.empty()) return "-";
  return std::to_string(counts["ACCEPT"]) + " accepted, " + std::to_string(counts["DECLINE"]) +
         " declined, " + std::to_string(counts["UNKNOWN"]) + " unanswered";
}

Result<std::string> list_maintenance(MasterQuery& master, const Flags& flags) {
  const auto states = master.read("GET_MAINTENANCE_STATUS");
  TRY(states);
  const Json status = object_in(*states, "/get_maintenance_status/status");
  const std::string status_json = simdjson::minify(status);
  std::set<std::string> down;
  for (const Json machine : list_in(status, "down_machines")) down.insert(machine_name(machine));
  std::map<std::string, std::string> answers;
  for (const Json machine : list_in(status, "draining_machines")) {
    answers[machine_name(object_in(machine, "id"))] = inverse_offer_answers(machine);
  }
  const auto plan = master.read("GET_MAINTENANCE_SCHEDULE");
  TRY(plan);
  if (flags.has("json")) {
    const Json schedule = object_in(*plan, "/get_maintenance_schedule/schedule");
    return shown_json(
        json_object({{"status", status_json}, {"schedule", simdjson::minify(schedule)}}));
  }
  TableRows rows;
  for (const Json window : list_in(*plan, kWindows)) {
    const auto start = integer_in(window, "/unavailability/start/nanoseconds");
    const auto duration = integer_in(window, "/unavailability/duration/nanoseconds");
    for (const Json machine : list_in(window, "machine_ids")) {
      const std::string name = machine_name(machine);
      rows.push_back({name, down.contains(name) ? "down" : "scheduled", utc_text(start.value_or(0)),
                      duration ? print_duration(*duration) : "-",
                      answers.contains(name) ? answers[name] : "-"});
    }
  }
  return sorted_table({"MACHINE", "STATE", "START", "DURATION", "FRAMEWORKS"}, rows, 5);
}

bool is_ip(const std::string& name) {
  in_addr address{};
  return inet_pton(AF_INET, name.c_str(), &address) == 1;
}

std::string window_json(const std::vector<std::string>& machines, const std::string& time) {
  return json_object({{"machine_ids", json_array(machines)}, {"unavailability", time}});
}

struct AgentAddress {
  std::string id;
  std::string hostname;
  std::string pid;

  [[nodiscard]] bool is_on(Json machine) const {
    const std::string name = text_in(machine, "hostname");
    const std::string ip = text_in(machine, "ip");
    return (name.empty() || equals_ignoring_case(name, hostname)) &&
           (ip.empty() || pid.find("@" + ip + ":") != std::string::npos);
  }
};

// The maintenance schedule, split into the machines that the user named and all other machines.
struct SplitSchedule {
  // The JSON id of each named machine, exactly as it appears in the schedule.
  std::vector<std::string> named;
  // The JSON of the schedule's windows, with the named machines removed.
  std::vector<std::string> other_windows;
  std::set<std::string> unscheduled;  // The names given by the user that are not in the schedule.
  // The names given by the user that match no agent's id or hostname.
  std::set<std::string> without_agent;
  // The ids of the connected agents that run on the machines in `named`.
  std::set<std::string> agents;
  std::set<std::string> hosts;  // The hostnames of the agents in `agents`.
};

Result<SplitSchedule> split_schedule(MasterQuery& master, const Flags& flags) {
  auto names = listed_names(flags.argument());
  TRY(names);
  const auto page = master.summary("slaves", "/slaves");
  TRY(page);
  std::vector<AgentAddress> connected;
  for (const Json agent : list_in(*page, "slaves")) {
    if (!is_set(agent, "connected")) continue;
    connected.push_back({text_in(agent, "id"), text_in(agent, "hostname"), text_in(agent, "pid")});
  }
  SplitSchedule split;
  for (std::string& name : *names) {
    const std::vector<KnownAgent> agents = agents_named(*page, name);
    if (agents.empty()) split.without_agent.insert(name);
    if (!agents.empty()) name = agents.front().hostname;
    split.unscheduled.insert(name);
  }
  const auto plan = master.read("GET_MAINTENANCE_SCHEDULE");
  TRY(plan);
  for (const Json window : list_in(*plan, kWindows)) {
    std::vector<std::string> others;
    for (const Json machine : list_in(window, "machine_ids")) {
      const auto matches = [&](const std::string& name) {
        return equals_ignoring_case(name, text_in(machine, "hostname")) ||
               name == text_in(machine, "ip");
      };
      const bool named = std::any_of(names->begin(), names->end(), matches);
      (named ? split.named : others).push_back(simdjson::minify(machine));
      std::erase_if(split.unscheduled, matches);
      if (!named) continue;
      for (const AgentAddress& agent : connected) {
        if (!agent.is_on(machine)) continue;
        split.agents.insert(agent.id);
        split.hosts.insert(agent.hostname);
      }
    }
    if (others.empty()) continue;
    split.other_windows.push_back(
        window_json(others, simdjson::minify(object_in(window, "unavailability"))));
  }
  return split;
}

// Like split_schedule(), but fails if a machine that the user named is not in the schedule.
Result<SplitSchedule> scheduled_machines(MasterQuery& master, const Flags& flags) {
  auto split = split_schedule(master, flags);
  if (!split || split->unscheduled.empty()) return split;
  return refuse("the machine '" + *split->unscheduled.begin() +
                "' is not in the schedule; see `meseta maintenance`");
}

Result<void> replace_schedule(MasterQuery& master, const std::vector<std::string>& windows) {
  return master.change("UPDATE_MAINTENANCE_SCHEDULE",
                       json_object({{"schedule", json_object({{"windows", json_array(windows)}})}}),
                       Repeat::Harmless);
}

Result<std::string> unavailability_json(const Flags& flags) {
  const std::string text = flags.get("start").value_or("0s");
  auto start = parse_utc(text);
  if (const auto delay = duration_in(flags, "start", "0s", {"0s", "3650d"})) {
    start = utc_now() + delay->ns;
  }
  if (!start) {
    return invalid_value("--start", text,
                         "a time such as 2030-01-31T22:00:00Z, or a duration from 0s to 3650d");
  }
  const auto ns_json = [](std::int64_t ns) {
    return json_object({{"nanoseconds", std::to_string(ns)}});
  };
  if (!flags.has("duration")) return json_object({{"start", ns_json(*start)}});
  const auto duration = duration_in(flags, "duration", "", {"1s", "3650d"});
  TRY(duration);
  return json_object({{"start", ns_json(*start)}, {"duration", ns_json(duration->ns)}});
}

Result<std::string> schedule_machines(MasterQuery& master, const Flags& flags) {
  const auto time = unavailability_json(flags);
  TRY(time);
  auto split = split_schedule(master, flags);
  TRY(split);
  for (const std::string& name : split->unscheduled) {
    const bool unknown = split->without_agent.contains(name);
    const bool by_ip = unknown && is_ip(name);
    if (unknown && !by_ip) {
      complain("warning: no agent has the hostname '" + without_controls(name) + "'");
    }
    split->named.push_back(json_object({{by_ip ? "ip" : "hostname", json_quoted(name)}}));
  }
  split->other_windows.push_back(window_json(split->named, *time));
  TRY(replace_schedule(master, split->other_windows));
  return report_line("Scheduled maintenance for " + flags.argument());
}

Result<std::string> cancel_machines(MasterQuery& master, const Flags& flags) {
  const auto split = scheduled_machines(master, flags);
  TRY(split);
  TRY(replace_schedule(master, split->other_windows));
  return report_line("Cancelled maintenance for " + flags.argument());
}

Result<void> change_machines(MasterQuery& master, const Flags& flags, const std::string& call) {
  const auto split = scheduled_machines(master, flags);
  TRY(split);
  return master.change(call, json_object({{"machines", json_array(split->named)}}), Repeat::Never);
}

struct MovedInstances {
  // The JSON arguments of the REACTIVATE_AGENT calls that undo the drains.
  std::vector<std::string> undo;
  // A description of the service whose `at_least` blocks the drain, or empty if all instances have
  // moved.
  std::string wait_reason;
};

// Drains each of `agents` that runs service instances of a namespace, and waits until those
// instances have left the agents.
Result<MovedInstances> move_instances(MasterQuery& master, const std::set<std::string>& agents,
                                      Duration timeout, DrainEffects& effects) {
  DrainProgress progress;
  std::set<std::string> occupied;
  std::vector<std::string> undo;
  for (const planning::Stopwatch watch; watch.elapsed() < timeout;
       std::this_thread::sleep_for(kDrainPoll)) {
    for (const std::string& id : agents) {
      const auto page = master.get("/slaves", "slave_id=" + percent_encoded(id));
      // Keep waiting if the request fails during a drain, because the next leader continues the
      // drain.
      if (!page && !occupied.empty()) continue;
      TRY(page);
      const std::vector<KnownAgent> found = agents_named(*page, id);
      if (!text_in(*page, "/recovered_slaves/0/id").empty()) continue;
      if (found.empty() || !progress.waits_for(found.front())) {
        occupied.erase(id);
        continue;
      }
      const std::string state = state_of_agent(found.front().entry);
      if (!occupied.insert(id).second || state == "draining") continue;
      const std::string call = json_object({{"agent_id", found.front().id_json()}});
      if (const auto done = master.change("DRAIN_AGENT", call, Repeat::Harmless); !done) {
        return refuse("cannot drain " + found.front().hostname + ": " + done.error().message +
                      "; --force ends its instances immediately");
      }
      if (state == "active") undo.push_back(call);
    }
    if (occupied.empty()) return MovedInstances{undo};
    if (std::string why = effects.wait_reason(); !why.empty()) return MovedInstances{{}, why};
  }
  if (std::string why = effects.wait_reason(true); !why.empty()) return MovedInstances{{}, why};
  return refuse("instances are still moving after " + print_duration(timeout.ns) +
                "; see `meseta ps`, or end them with --force. Their agents stay drained until "
                "`meseta reactivate`");
}

Result<int> take_down(MasterQuery& master, const Flags& flags) {
  const auto timeout = duration_in(flags, "timeout", kDrainTimeout, {"1s", "7d"});
  TRY(timeout);
  auto split = scheduled_machines(master, flags);
  TRY(split);
  if (flags.has("force")) split->agents.clear();
  DrainEffects effects(master, split->hosts);
  const auto moved = move_instances(master, split->agents, *timeout, effects);
  TRY(moved);
  if (!moved->wait_reason.empty()) return report_stuck_drain(moved->wait_reason);
  const auto started = change_machines(master, flags, "START_MAINTENANCE");
  for (const std::string& call : moved->undo) {
    if (const auto done = master.change("REACTIVATE_AGENT", call, Repeat::Harmless); !done) {
      complain("warning: an agent stays drained until `meseta reactivate`: " +
               done.error().message);
    }
  }
  TRY(started);
  effects.warn_of_degraded();
  return print_out(report_line("Started maintenance on " + flags.argument()), Met);
}

Result<std::string> bring_up(MasterQuery& master, const Flags& flags) {
  TRY(change_machines(master, flags, "STOP_MAINTENANCE"));
  return report_line("Ended maintenance on " + flags.argument());
}

CommandLine machines_line(const std::string& verb, std::string summary,
                          std::vector<Flag> flags = {}) {
  return {.command = "maintenance " + verb,
          .argument = "MACHINE,...",
          .summary = std::move(summary),
          .about =
              "MACHINE is a hostname, an IP address, or the id of an agent on the machine. Use the "
              "same form in each step.",
          .flags = std::move(flags)};
}

}  // namespace

std::vector<Command> maintenance_commands() {
  return {
      command_of<list_maintenance>({.command = "maintenance",
                                    .summary = "Show or change the maintenance schedule.",
                                    .flags = {json_flag()}}),
      command_of<schedule_machines>(
          machines_line("schedule", "Tell frameworks when machines will be unavailable.",
                        {{.name = "start",
                          .value = "TIME",
                          .help = "Start of the maintenance: a time such as 2030-01-31T22:00:00Z, "
                                  "or a duration from now, of at most 3650d.",
                          .standard = "0s"},
                         {.name = "duration",
                          .value = std::string(kDuration),
                          .help = "Expected length of the maintenance.",
                          .range = "1s to 3650d",
                          .standard = "no end"}})),
      command_of<cancel_machines>(machines_line("cancel", "Remove machines from the schedule.")),
      command_with_status<take_down>(machines_line(
          "down", "Shut down the agents of scheduled machines, with their tasks.",
          {{.name = "force",
            .help = "Skip draining the agents that run service instances in a namespace."},
           {.name = "timeout",
            .value = std::string(kDuration),
            .help = "Time to wait for instances to move. After that, the command fails, but "
                    "draining continues.",
            .range = "1s to 7d",
            .standard = kDrainTimeout}})),
      command_of<bring_up>(machines_line("up", "Let agents on these machines register again."))};
}

}  // namespace meseta::cli
