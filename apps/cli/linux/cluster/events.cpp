// `meseta events` prints changes to tasks, agents and frameworks as they happen.
#include <array>
#include <chrono>
#include <thread>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

// How long the command tries to resubscribe. This is long enough for the cluster to replace a
// leader that hangs.
constexpr Duration kResubscribeMax = minutes(1);
constexpr std::chrono::milliseconds kResubscribePause(250);

// The fields that are printed for an event. Each entry has the printed name and a JSON path at
// which an event can hold the value.
constexpr auto kEventFields = std::to_array<std::pair<const char*, const char*>>(
    {{"task", "/task/task_id/value"},
     {"task", "/status/task_id/value"},
     {"state", "/task/state"},
     {"state", "/state"},
     {"name", "/framework/framework_info/name"},
     {"name", "/framework_info/name"},
     {"framework", "/task/framework_id/value"},
     {"framework", "/framework_id/value"},
     {"framework", "/framework/framework_info/id/value"},
     {"framework", "/framework_info/id/value"},
     {"connected", "/framework/connected"},
     {"hostname", "/agent/agent_info/hostname"},
     {"agent", "/task/agent_id/value"},
     {"agent", "/status/agent_id/value"},
     {"agent", "/agent/agent_info/id/value"},
     {"agent", "/agent_id/value"},
     {"healthy", "/status/healthy"},
     {"reason", "/status/reason"},
     {"message", "/status/message"}});

// Returns the numbers of agents, frameworks and tasks for the line of a SUBSCRIBED event. They are
// counted in the cluster state that the event contains. If the event contains no state, the current
// numbers are requested from the master.
std::string subscribed_counts(Json content, MasterQuery& master) {
  std::string text;
  if (json_at(content, "/get_state/get_agents")) {
    for (const std::string list : {"agents", "frameworks", "tasks"}) {
      const Json part = object_in(content, "/get_state/get_" + list);
      text += " " + list + "=" + std::to_string(list_in(part, list).size());
    }
    return text;
  }
  const auto page = master.get("/summary", "show=totals");
  if (!page) return text;
  std::int64_t agents = 0;
  for (const auto& [state, count] : members_in(*page, "/totals/slaves")) {
    if (state != "recovered" && state != "unreachable") agents += integer_in(count, "").value_or(0);
  }
  return " agents=" + std::to_string(agents) +
         " frameworks=" + std::to_string(integer_in(*page, "/totals/frameworks").value_or(0)) +
         " tasks=" + std::to_string(reachable_tasks(object_in(*page, "/totals/tasks")));
}

std::string event_line(Json event, MasterQuery& master) {
  const std::string type = text_in(event, "type");
  const Json content = object_in(event, content_key(type));
  std::string line = utc_text(utc_now()) + " " + type;
  if (type == "SUBSCRIBED") line += subscribed_counts(content, master);
  for (const auto& [name, place] : kEventFields) {
    const auto value = json_at(content, place);
    if (!value) continue;
    const std::string text = text_in(content, place);
    const bool word = !text.empty() && text.find_first_of(" \"=") == std::string::npos;
    line += std::string(" ") + name + "=" + (word ? text : simdjson::minify(*value));
  }
  return report_line(line);
}

Result<std::unique_ptr<RecordStream>> resubscribe(MasterQuery& master, bool with_state) {
  for (const planning::Stopwatch watch;;) {
    std::this_thread::sleep_for(kResubscribePause);
    auto stream = master.subscribe(with_state);
    if (stream || master.status() == 401 || watch.elapsed() > kResubscribeMax) return stream;
  }
}

int print_events(const Flags& flags) {
  auto master = MasterQuery::of(flags);
  if (!master) return bad_input(master.error().message);
  simdjson::dom::parser parser;
  auto stream = master->subscribe(flags.has("json"));
  for (bool begun = false; stream;) {
    const auto record = (*stream)->next();
    if (!record && !begun) return bad_input("no events from the master: " + record.error().message);
    begun = record.has_value();
    if (!record) {
      complain("warning: " + record.error().message +
               "; resubscribing, so some events may be missed");
      stream = resubscribe(*master, flags.has("json"));
      continue;
    }
    Json event;
    if (parser.parse(*record).get(event) != simdjson::SUCCESS) {
      return bad_input("an event is not JSON; expected the address of a master");
    }
    if (text_in(event, "type") == "HEARTBEAT") continue;
    const std::string line = flags.has("json") ? shown_json(*record) : event_line(event, *master);
    if (print_out(line, Met) != Met) return BadInput;
  }
  return bad_input(stream.error().message);
}

}  // namespace

Command events_command() {
  static const CommandLine kLine = MasterQuery::with_query_flags(
      {.command = "events",
       .summary = "Print changes to tasks, agents and frameworks until Ctrl-C.",
       .about = "Each event is one line. If the leader stops, the command looks for a new leader "
                "for up to a minute, and starts again with a SUBSCRIBED event. With --json, that "
                "event contains the whole state."});
  return {Purpose::Inspect, &kLine, print_events};
}

}  // namespace meseta::cli
