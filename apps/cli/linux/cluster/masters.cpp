#include <algorithm>
#include <chrono>
#include <future>
#include <map>
#include <thread>

#include "backends/linux/io/coordination/master_finder.hpp"
#include "backends/linux/io/net/redirect.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "text/json_writer.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// How long to wait for the other masters after the first master has answered.
constexpr std::chrono::seconds kOtherMastersTimeout(1);

Result<std::string> masters_known_to(const HttpClient& master, const std::string& address) {
  const auto answer = master.ask({.method = "GET", .path = "/masters"});
  TRY(answer);
  if (answer->status == 404) return refuse(address + " is not a master, or runs an older release");
  if (answer->status != 200) {
    return refuse(address + ": " + answer->body.substr(0, answer->body.find('\n')) +
                  (answer->status == 401 ? "; check --credential" : ""));
  }
  simdjson::dom::parser parser;
  Json page;
  if (parser.parse(answer->body).get(page) != simdjson::SUCCESS || !has_list(page, "masters")) {
    return refuse(address + ": the response is not a list of masters");
  }
  return answer->body;
}

// Returns the /masters page of each master that answers. All masters are asked in parallel, because
// this command is most needed when some masters do not respond.
Result<std::vector<std::string>> pages_of_masters(const MasterFinder& finder) {
  const auto addresses = finder.addresses();
  TRY(addresses);
  std::vector<std::future<Result<std::string>>> asked;
  for (const std::string& address : *addresses) {
    std::packaged_task<Result<std::string>()> ask(
        [master = finder.client(address), address] { return masters_known_to(master, address); });
    asked.push_back(ask.get_future());
    std::thread(std::move(ask)).detach();
  }
  std::vector<std::string> pages;
  std::vector<std::string> errors;
  auto end = std::chrono::steady_clock::time_point::max();
  while (pages.size() + errors.size() < asked.size() && std::chrono::steady_clock::now() < end) {
    for (auto& answer : asked) {
      if (!answer.valid() ||
          answer.wait_for(std::chrono::milliseconds(10)) != std::future_status::ready)
        continue;
      const Result<std::string> page = answer.get();
      page ? pages.push_back(*page) : errors.push_back(page.error().message);
      if (page) end = std::min(end, std::chrono::steady_clock::now() + kOtherMastersTimeout);
    }
  }
  if (pages.empty()) return refuse("cannot list the masters: " + join_texts(errors, "; "));
  return pages;
}

// Merges the /masters pages of several masters into one page. One page is not enough, because a
// master that has lost its connection to the store has reliable information only about itself.
std::string joined_masters(const std::vector<std::string>& pages) {
  simdjson::dom::parser parser;
  std::string leader;
  std::string why_none;
  for (const std::string& text : pages) {
    const Json page = parser.parse(text).value_unsafe();
    if (leader.empty()) leader = text_in(page, "leader");
    if (why_none.empty()) why_none = text_in(page, "why_no_leader");
  }
  std::map<std::string, std::string> masters;
  for (const std::string& text : pages) {
    for (const Json master : list_in(parser.parse(text).value_unsafe(), "masters")) {
      const std::string address = text_in(master, "address");
      const bool fits = text_in(master, "role") == (address == leader ? "leader" : "standby");
      if (fits || !masters.contains(address)) masters[address] = value_text(master);
    }
  }
  std::string text;
  JsonWriter json(text);
  json.open_object();
  leader.empty() ? json.key("leader").null() : json.key("leader").text(leader);
  leader.empty() ? json.key("why_no_leader").text(why_none) : json.key("why_no_leader").null();
  json.key("masters").open_array();
  for (const auto& [address, master] : masters) json.raw(master);
  json.close();
  json.close();
  return text;
}

std::string notes_on_master(Json master) {
  std::vector<std::string> notes;
  if (is_set(master, "certificate_ended")) notes.emplace_back("its certificate has expired");
  if (const std::int64_t agents = integer_in(master, "agents_asking").value_or(0); agents > 0) {
    notes.push_back("agents asking it for the leader: " + std::to_string(agents));
  }
  if (const std::string why = text_in(master, "obstacle"); !why.empty()) {
    notes.push_back((is_set(master, "can_write") ? "" : "cannot write: ") + why);
  }
  return notes.empty() ? "-" : join_texts(notes, "; ");
}

int list_masters(const Flags& flags) {
  const auto pages = MasterQuery::of(flags).and_then(
      [](const MasterQuery& query) { return pages_of_masters(*query.finder()); });
  if (!pages) return bad_input(without_controls(pages.error().message));
  const std::string text = joined_masters(*pages);
  simdjson::dom::parser parser;
  const Json page = parser.parse(text).value_unsafe();
  const ExitStatus status = json_at(page, "leader") ? Met : Missed;
  if (flags.has("json")) return print_out(shown_json(text), status);
  TableRows rows{{"MASTER", "ROLE", "VERSION", "NOTES"}};
  for (const Json master : list_in(page, "masters")) {
    const std::string version = text_in(master, "version");
    rows.push_back({text_in(master, "address"), text_in(master, "role"),
                    version.empty() ? "-" : version, notes_on_master(master)});
  }
  const std::string why = report_line(no_leader_text(text_in(page, "why_no_leader")));
  return print_out(shown_table(rows, 4) + (status == Met ? "" : "\n" + why), status);
}

}  // namespace

Command masters_command() {
  static const CommandLine kLine = MasterQuery::with_query_flags(
      {.command = "masters",
       .summary = "List masters with role and version, or show why there is no leader."});
  return {Purpose::Inspect, &kLine, list_masters};
}

}  // namespace meseta::cli
