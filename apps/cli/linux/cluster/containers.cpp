// `meseta containers` shows the resource usage of the containers on one agent.
#include <chrono>
#include <thread>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/login_source.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/container_table.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/cluster/refresh.hpp"
#include "cli/linux/options/security_flags.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kLocalAgent = "127.0.0.1:5051";

const CommandLine kContainersLine{
    .command = "containers",
    .summary = "Show the CPU, memory and network usage of an agent's containers.",
    .about =
        "On a terminal the table is refreshed until Ctrl-C. Otherwise it is printed once, after "
        "one interval, because rates need two samples.",
    .flags = {{.name = "agent",
               .value = "HOST:PORT",
               .help = "Agent address, or unix://FILE for a socket. The second agent of 'meseta "
                       "local' is slave(2)@HOST:PORT.",
               .standard = kLocalAgent},
              request_timeout_flag("Time to wait for the agent."),
              interval_flag(),
              once_flag(),
              {.name = "json", .help = "Print the agent's response as JSON, once."}}};

struct ContainerQuery {
  HttpClient client;
  std::string path;

  // Fetches the agent's /containers page, updates `table` from it, and returns the page's JSON
  // text.
  [[nodiscard]] Result<std::string> read_into(ContainerTable& table) const {
    auto answer = client.ask({.method = "GET", .path = path, .query = "by_task=true"});
    if (!answer) {
      return refuse("no answer from the agent: " + without_controls(answer.error().message) +
                    "; check --agent");
    }
    const std::string& body = answer->body;
    if (answer->status == 404) {
      return refuse("--agent: the server has no endpoint " + path +
                    "; expected the address of an agent");
    }
    if (answer->status != 200) {
      return refuse("the agent responded with status " + std::to_string(answer->status) + ": " +
                    without_controls(body.substr(0, body.find('\n'))));
    }
    simdjson::dom::parser parser;
    simdjson::dom::array page;
    if (parser.parse(body).get(page) != simdjson::SUCCESS) {
      return refuse("--agent: " + path + " is not a JSON list; expected the address of an agent");
    }
    table.update(page);
    return body;
  }
};

Result<ContainerQuery> container_query(const Flags& flags) {
  const auto caller = caller_of(flags);
  if (!caller) return refuse(flags.placed(caller.error().message));
  std::string address = flags.get("agent").value_or(kLocalAgent);
  std::string process = "slave(1)";
  const std::size_t at = address.find('@');
  if (address.starts_with("slave(") && at != std::string::npos) {
    process = address.substr(0, at);
    address.erase(0, at + 1);
  }
  const auto timeout = request_timeout(flags);
  TRY(timeout);
  const auto with_ticket = [&](const MasterQuery& master) { return master.agent_at(address); };
  auto client = login_in(flags).empty() ? HttpClient::create(address, *caller, {.answer = *timeout})
                                        : MasterQuery::of(flags).and_then(with_ticket);
  if (!client) return refuse("--agent: " + client.error().message);
  return ContainerQuery{*std::move(client), "/" + process + "/containers"};
}

int show_containers(const Flags& flags) {
  const auto interval = refresh_interval(flags);
  if (!interval) return bad_input(interval.error().message);
  const auto agent = container_query(flags);
  if (!agent) return bad_input(agent.error().message);
  ContainerTable table;
  const auto first = agent->read_into(table);
  if (!first) return bad_input(first.error().message);
  if (flags.has("json")) return print_out(shown_json(*first), Met);
  if (refreshes(flags)) {
    const auto text = [&] { return ScreenText{table.text(), table.notes()}; };
    return keep_refreshing(text(), *interval, [&]() -> Result<ScreenText> {
      TRY(agent->read_into(table));
      return text();
    });
  }
  if (!table.empty()) {
    std::this_thread::sleep_for(*interval);
    if (const auto second = agent->read_into(table); !second) {
      return bad_input(second.error().message);
    }
  }
  return print_out(table.text() + table.notes(), Met);
}

}  // namespace

Command containers_command() {
  static const CommandLine kLine = with_client_security(kContainersLine);
  return {Purpose::Inspect, &kLine, show_containers};
}

}  // namespace meseta::cli
