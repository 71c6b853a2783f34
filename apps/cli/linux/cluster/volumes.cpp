// `meseta volumes` lists the persistent volumes that the master knows, together with what the
// agents have on their disks.
#include "cli/linux/cluster/volumes.hpp"

#include <algorithm>
#include <atomic>
#include <map>
#include <thread>
#include <tuple>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/agent_resources.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/numbers.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kAgentsAtOnceMax = 32;

struct ListedVolume {
  std::string state;
  bool shared = false;
  std::optional<std::int64_t> size_bytes;
  std::optional<std::int64_t> used_bytes;
  std::string path;
  std::string
      missing_reason;  // The reason why the volume is missing, or empty if it is not missing.
};

struct VolumeName {
  std::string role;
  std::string id;
  std::string hostname;
  std::string agent;
  // For data in the state `unknown`, their path, and otherwise empty. The path keeps such data
  // apart from a known volume with the same role and id.
  std::string stray_path;
  friend auto operator<=>(const VolumeName&, const VolumeName&) = default;
};
using VolumeList = std::map<VolumeName, ListedVolume>;

// Fetches the /volumes page of each agent, in parallel. The results are in the order of `agents`.
std::vector<Result<HttpResponse>> ask_for_volumes(MasterQuery& master,
                                                  const std::vector<KnownAgent>& agents) {
  std::vector<std::pair<Result<HttpClient>, std::string>> questions;
  for (const KnownAgent& agent : agents) {
    auto client = master.agent_in(agent.entry);
    if (state_of_agent(agent.entry) == "disconnected") client = refuse("it is not connected");
    questions.emplace_back(std::move(client), master.agent_path() + "/volumes");
  }
  std::vector<Result<HttpResponse>> answers(agents.size());
  std::atomic<std::size_t> next = 0;
  const auto ask = [&] {
    for (std::size_t i = next++; i < questions.size(); i = next++) {
      const auto& [client, path] = questions[i];
      answers[i] =
          client ? client->ask({.method = "GET", .path = path}) : std::unexpected(client.error());
    }
  };
  std::vector<std::thread> threads;
  while (threads.size() < std::min(agents.size(), kAgentsAtOnceMax)) threads.emplace_back(ask);
  for (std::thread& thread : threads) thread.join();
  return answers;
}

Result<void> add_from_disk(const KnownAgent& agent, const Result<HttpResponse>& answer,
                           VolumeList& list) {
  TRY(answer);
  if (answer->status != 200)
    return refuse("its /volumes endpoint returned status " + std::to_string(answer->status));
  simdjson::dom::parser parser;
  Json page;
  if (parser.parse(answer->body).get(page) != simdjson::SUCCESS || !has_list(page, "volumes")) {
    return refuse("its /volumes endpoint did not return a list of volumes");
  }
  for (const Json entry : list_in(page, "volumes")) {
    const std::string state = text_in(entry, "state");
    const std::string path = text_in(entry, "path");
    ListedVolume& volume = list[{text_in(entry, "role"), text_in(entry, "id"), agent.hostname,
                                 agent.id, state == "unknown" ? path : ""}];
    if (state != "ready") volume.state = state;
    // The agent has a volume that the master did not list, so it has changed since the master
    // answered.
    if (volume.state.empty()) volume.state = "changing";
    if (state != "missing") volume.used_bytes = integer_in(entry, "used_bytes");
    volume.path = path;
    volume.missing_reason = text_in(entry, "why");
  }
  return {};
}

void add_or_warn(const KnownAgent& agent, const Result<HttpResponse>& answer, VolumeList& list) {
  if (const auto added = add_from_disk(agent, answer, list); !added) {
    complain(without_controls("warning: cannot inspect the disks of " + agent.hostname + ": " +
                              added.error().message));
  }
}

std::string volumes_json(const VolumeList& list) {
  const auto number = [](std::optional<std::int64_t> bytes) {
    return bytes ? std::to_string(*bytes) : "null";
  };
  const auto entry = [&](const VolumeList::value_type& each) {
    const auto& [name, volume] = each;
    return json_object({{"id", json_quoted(name.id)},
                        {"role", json_quoted(name.role)},
                        {"hostname", json_quoted(name.hostname)},
                        {"agent_id", json_quoted(name.agent)},
                        {"state", json_quoted(volume.state)},
                        {"shared", volume.shared ? "true" : "false"},
                        {"size_bytes", number(volume.size_bytes)},
                        {"used_bytes", number(volume.used_bytes)},
                        {"path", volume.path.empty() ? "null" : json_quoted(volume.path)}});
  };
  return shown_json(json_object({{"volumes", json_array(list, entry)}}) + "\n");
}

std::string volumes_table(const VolumeList& list) {
  const auto size = [](std::optional<std::int64_t> bytes) {
    return bytes ? rounded_text(magnitude(*bytes), kByteUnits) : "-";
  };
  const auto text = [](const std::string& value) { return value.empty() ? "-" : value; };
  TableRows rows{{"VOLUME", "ROLE", "HOSTNAME", "STATE", "SHARED", "SIZE", "USED", "FOLDER"}};
  for (const auto& [name, volume] : list) {
    rows.push_back({text(name.id), text(name.role), name.hostname, volume.state,
                    volume.shared ? "yes" : "no", size(volume.size_bytes), size(volume.used_bytes),
                    text(volume.path)});
  }
  return shown_table(rows, rows.front().size());
}

Result<std::string> list_volumes(MasterQuery& master, const Flags& flags) {
  if (flags.has("role")) TRY(reserving_role(flags));
  const auto agents = chosen_agents(master, flags);
  TRY(agents);
  const auto answers = ask_for_volumes(master, agents->present);
  VolumeList list;
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const KnownAgent& agent = agents->present[i];
    const auto volumes = volumes_on(agent);
    TRY(volumes);
    for (const KnownVolume& volume : *volumes) {
      list[{std::string(volume.resource.role()), volume.id(), agent.hostname, agent.id}] = {
          .state = volume.in_use ? "in-use" : "unused",
          .shared = volume.resource.shared,
          .size_bytes = (volume.resource.scalar.milli + 999) / 1'000 << 20U};
    }
    add_or_warn(agent, answers[i], list);
  }
  if (agents->absent > 0) complain("warning: " + agents->absent_text());
  if (const auto role = flags.get("role")) {
    std::erase_if(list, [&](const auto& each) { return each.first.role != *role; });
  }
  return flags.has("json") ? volumes_json(list) : volumes_table(list);
}

}  // namespace

Result<void> check_name_on_disks(MasterQuery& master, const std::vector<KnownAgent>& agents,
                                 const KnownVolume& wanted) {
  const auto answers = ask_for_volumes(master, agents);
  VolumeList list;
  for (std::size_t i = 0; i < answers.size(); ++i) add_or_warn(agents[i], answers[i], list);
  for (const auto& [name, volume] : list) {
    if (name.id != wanted.id() || name.role != wanted.resource.role()) continue;
    const std::string title = "volume " + name.id + " of role " + name.role;
    if (volume.state == "missing") {
      return refuse(without_controls("the " + title + " already exists on " + name.hostname +
                                     ", but is missing: " + volume.missing_reason));
    }
    if (volume.state == "unknown" && name.agent != wanted.agent.id) {
      return refuse(without_controls(name.hostname + " has data for a " + title + " in " +
                                     volume.path + "; choose the agent with --agent"));
    }
  }
  return {};
}

Command volumes_command() {
  return command_of<list_volumes>(
      {.command = "volumes",
       .summary = "List or change the persistent volumes.",
       .about = "The command also asks the agents what each volume holds, and whether they have "
                "data that does not belong to any volume.",
       .flags = {
           {.name = "role", .value = "ROLE", .help = "Role of the volumes.", .standard = "all"},
           {.name = "agent",
            .value = "AGENT",
            .help = "Id or hostname of the agent that holds the volumes.",
            .standard = "all"},
           {.name = "json", .help = "Print the list as JSON."}}});
}

}  // namespace meseta::cli
