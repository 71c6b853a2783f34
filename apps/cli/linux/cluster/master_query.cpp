#include "cli/linux/cluster/master_query.hpp"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <mutex>
#include <thread>
#include <utility>

#include "api/error_texts.hpp"
#include "backends/linux/accounts/ticket.hpp"
#include "backends/linux/daemon/accounts/gate.hpp"
#include "backends/linux/io/coordination/master_finder.hpp"
#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/credentials.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/flag_sources.hpp"
#include "cli/flags/login_source.hpp"
#include "cli/linux/options/master_flag.hpp"
#include "cli/linux/options/security_flags.hpp"
#include "cli/linux/options/store_flags.hpp"
#include "engine/base/check.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/output_file.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// The default address of `meseta local`.
constexpr std::string_view kLocalMaster = "127.0.0.1:5050";
constexpr const char* kRequestTimeout = "30s";
constexpr std::chrono::milliseconds kElectionPause(200);
// The minimum time for a search for the leader when the request's timeout is nearly used up. With
// less time, masters that do answer would appear to be unresponsive.
constexpr Duration kLeaderSearchMin = seconds(1);
constexpr std::size_t kAnswerBytesMax = simdjson::SIMDJSON_MAXSIZE_BYTES;  // 4 GiB.
// How much of a page print() buffers before it starts to print. The request can be retried as long
// as nothing has been printed.
constexpr std::size_t kBufferedBytesMax = 16U << 20U;

std::string first_line_of(const std::string& text) {
  return without_controls(text.substr(0, text.find('\n')));
}

HttpClient with_large_limit(HttpClient client) {
  client.set_bytes_max(kAnswerBytesMax);
  return client;
}

// Returns a client for `leader` like the one from MasterFinder::leader_client(), but with the given
// timeouts.
HttpClient timed_client(const std::shared_ptr<MasterFinder>& finder, const std::string& leader,
                        HttpClient::Timeouts timeouts) {
  auto client = HttpClient::create(leader, finder->options().caller, timeouts);
  CHECK(client.has_value());
  if (finder->has_other_masters()) {
    client->abandon_if(
        [finder](const std::string& silent) { return !finder->find_other_leader(silent).empty(); });
  }
  return with_large_limit(*std::move(client));
}

// Returns a client with ten times the usual timeout, for operator API calls that return the whole
// cluster state. The master serializes all of the state before it sends the first byte.
HttpClient client_for_state(const std::shared_ptr<MasterFinder>& finder,
                            const std::string& leader) {
  constexpr int kTimesAsLong = 10;
  return timed_client(finder, leader,
                      {.answer = nanoseconds(kTimesAsLong * finder->options().timeout.ns)});
}

bool has_accounts(const HttpResponse& answer) {
  return HttpRequest{.headers = answer.headers}.header("WWW-Authenticate") == accounts::kChallenge;
}

bool is_html(const HttpResponse& answer) {
  return HttpRequest{.headers = answer.headers}.header("Content-Type").starts_with("text/html");
}

std::string refusal_in(const HttpResponse& answer) {
  // A master reports its errors as plain text, so an HTML page comes from another server or from a
  // proxy.
  if (is_html(answer)) {
    return "the server responded with status " + std::to_string(answer.status) +
           " and an HTML page, which a master never does; check --master and any proxy";
  }
  std::string text = first_line_of(answer.body);
  if (text.empty()) text = "the master responded with status " + std::to_string(answer.status);
  if (api::classify_error(text) == ErrorKind::NeedsTls) {
    return std::string(api::kUsesTlsText) +
           ": log in with `meseta login TOKEN`, or add --ssl-enabled for a master without accounts";
  }
  return answer.status == 401 && !has_accounts(answer) ? text + "; check --credential" : text;
}

// Updates the login's list of masters from the header in a master's response. An address that the
// user gave to `meseta login` stays first in the list, because it may be the only address that is
// reachable from this machine.
void remember_masters(const std::string& login, const HttpResponse& answer) {
  if (login.empty()) return;
  const HttpRequest fields{.headers = answer.headers};
  auto masters = parse_addresses(fields.header(accounts::kMastersHeader));
  if (!masters) return;
  if (const std::string own = login_text(login, "address"); !own.empty()) {
    std::erase(*masters, own);
    masters->insert(masters->begin(), own);
  }
  const std::string text = join_texts(*masters, ",");
  if (text != login_text(login, "masters"))
    static_cast<void>(write_file(login + "/masters", text + "\n"));
}

// AgentTickets gets tickets for one agent from the master and caches the latest ticket. It requests
// a new ticket when half of the cached ticket's lifetime has passed.
class AgentTickets {
 public:
  AgentTickets(MasterQuery master, std::string agent)
      : master_(std::move(master)), agent_(std::move(agent)) {}

  [[nodiscard]] ErrorOr<std::string> header() {
    const std::scoped_lock lock(mutex_);
    if (!header_.empty() && age_.elapsed() < seconds(accounts::Ticket::kLifetimeSeconds / 2))
      return header_;
    const auto page =
        master_.call("/accounts/ticket", json_object({{"agent", json_quoted(agent_)}}));
    if (!page) {
      const bool is_unknown = master_.status() == 404 || master_.status() == 405;
      return refuse_as(is_unknown ? ErrorKind::Unsupported : ErrorKind::Other,
                       page.error().message);
    }
    age_ = {};
    return header_ = text_in(*page, "authorization");
  }

 private:
  std::mutex mutex_;
  MasterQuery master_;
  const std::string agent_;
  std::string header_;
  planning::Stopwatch age_;
};

HttpRequest operator_call(const std::string& type, const std::string& content = "") {
  std::vector<std::pair<std::string, std::string>> call{{"type", json_quoted(type)}};
  if (!content.empty()) call.emplace_back(content_key(type), content);
  return {.method = "POST",
          .path = "/api/v1",
          .headers = {{"Content-Type", "application/json"}, {"Accept", "application/json"}},
          .body = json_object(call)};
}

}  // namespace

Flag json_flag() { return {.name = "json", .help = "Print the response as JSON."}; }

Flag request_timeout_flag(const std::string& help) {
  return {.name = "request-timeout",
          .value = std::string(kDuration),
          .help = help,
          .range = "100ms to 1h",
          .standard = kRequestTimeout};
}

Result<Duration> request_timeout(const Flags& flags) {
  return duration_in(flags, "request-timeout", kRequestTimeout, {"100ms", "1h"});
}

Flag MasterQuery::timeout_flag() {
  return request_timeout_flag(
      "Time to wait for an unresponsive master, and for an election. It can also be set in the "
      "environment or in the --config file.");
}

CommandLine MasterQuery::with_connection_flags(CommandLine line) {
  line.flags.push_back({.name = "master",
                        .value = "HOST:PORT",
                        .help = kMasterFlagHelp,
                        .standard = std::string(kLocalMaster)});
  line.flags.push_back(timeout_flag());
  return with_client_security(std::move(line));
}

CommandLine MasterQuery::with_query_flags(CommandLine line) {
  line.flags.push_back(json_flag());
  return with_connection_flags(std::move(line));
}

Result<MasterQuery> MasterQuery::of(const Flags& flags) {
  return of(flags, flags.get("master").value_or(std::string(kLocalMaster)));
}

Result<MasterQuery> MasterQuery::of(const Flags& flags, const std::string& addresses) {
  TRY(check_sources(flags));
  const auto caller = caller_of(flags);
  if (!caller) return refuse(flags.placed(caller.error().message));
  const auto timeout = request_timeout(flags);
  TRY(timeout);
  const auto masters = parse_master_flag(addresses);
  if (!masters) return refuse(flags.placed(masters.error().message));
  const auto store = store_access(flags, masters->store);
  if (!store) return refuse(flags.placed(store.error().message));
  MasterQuery query(std::make_shared<MasterFinder>(
      MasterFinder::Options{masters->addresses, *store, *caller, *timeout}));
  query.login_ = login_in(flags);
  return query;
}

MasterQuery MasterQuery::at(std::vector<std::string> addresses, Caller caller, Duration timeout) {
  return MasterQuery(std::make_shared<MasterFinder>(MasterFinder::Options{
      .addresses = std::move(addresses), .caller = std::move(caller), .timeout = timeout}));
}

MasterQuery MasterQuery::at(const std::string& address) {
  return MasterQuery(std::make_shared<MasterFinder>(
      MasterFinder::Options{.addresses = {address}, .timeout = HttpClient::Timeouts().answer}));
}

MasterQuery MasterQuery::copy() const {
  MasterQuery other(finder_);
  other.login_ = login_;
  return other;
}

MasterQuery MasterQuery::with_timeout(Duration timeout) const {
  MasterFinder::Options options = finder_->options();
  options.timeout = std::min(options.timeout, timeout);
  MasterQuery other = copy();
  other.finder_ = std::make_shared<MasterFinder>(std::move(options));
  return other;
}

HttpClient MasterQuery::client() const { return with_large_limit(finder_->leader_client(leader_)); }

Result<void> MasterQuery::send(const HttpRequest& request, Repeat repeat) {
  return try_masters([&](const HttpClient& master) { return master.ask(request); }, repeat, true);
}

Result<std::unique_ptr<RecordStream>> MasterQuery::open_stream(const HttpRequest& request,
                                                               bool patient) {
  std::unique_ptr<RecordStream> stream;
  const auto attempt = [&](const HttpClient& master) {
    return master.open(request).transform([&](std::unique_ptr<RecordStream> opened) {
      stream = std::move(opened);
      return stream->head();
    });
  };
  // Search for the leader again, because the previous stream may have ended due to a change of
  // leader.
  leader_.clear();
  TRY(try_masters(attempt, Repeat::Harmless, patient));
  return stream;
}

Result<void> MasterQuery::try_masters(const Attempt& attempt, Repeat repeat, bool patient) {
  const Duration timeout = finder_->options().timeout;
  status_ = 0;
  refused_with_html_ = false;
  for (const planning::Stopwatch watch;; std::this_thread::sleep_for(kElectionPause)) {
    const Duration left = std::max(timeout - watch.elapsed(), std::min(timeout, kLeaderSearchMin));
    const auto leader = leader_.empty() ? finder_->leader(left) : std::exchange(leader_, "");
    MasterFinder::NoLeader miss = leader ? MasterFinder::NoLeader() : leader.error();
    ErrorKind kind = ErrorKind::Other;
    if (leader) {
      // Set leader_ before the attempt, which may use it to create its own client.
      leader_ = *leader;
      auto answer = attempt(client());
      if (answer && answer->status != 503) {
        status_ = static_cast<int>(answer->status);
        if (answer->status / 100 != 2) {
          refused_with_html_ = is_html(*answer);
          return refuse(refusal_in(*answer));
        }
        remember_masters(login_, *answer);
        body_ = std::move(answer->body);
        return {};
      }
      leader_.clear();
      finder_->put_last(*leader);
      miss.message = answer ? *leader + ": " + refusal_in(*answer) : answer.error().message;
      if (!answer) kind = answer.error().kind;
      // Treat a redirect as a sign of an election too, because a standby can still redirect to the
      // previous leader.
      miss.electing = answer || finder_->has_other_masters() || kind == ErrorKind::Misdirected;
    }
    const std::string error = first_line_of(miss.message);
    // Do not retry even after status 503. A master that loses its leadership also answers with 503,
    // and it may already have stored the change.
    if (leader && repeat == Repeat::Never) {
      return refuse(error + "; the change may have been applied, so check before you retry");
    }
    if (kind == ErrorKind::TooLarge) return refuse(error);
    if (!miss.electing) {
      if (kind == ErrorKind::Interrupted) return refuse(error);
      if (finder_->options().addresses.empty()) return refuse("cannot find a master: " + error);
      const auto& tls = finder_->options().caller.tls;
      if (tls && !tls->options().server_name.empty())
        return refuse("no answer from the master: " + error);
      return refuse("no answer from the master: " + error +
                    "; start one with `meseta local`, or set --master");
    }
    if (watch.elapsed() >= timeout || !patient) {
      return refuse("no answer from a leading master: " + error);
    }
  }
}

Result<Json> MasterQuery::fetch(const HttpRequest& request) {
  TRY(send(request, Repeat::Harmless));
  return parse_body(request.path);
}

Result<Json> MasterQuery::parse_body(const std::string& path) {
  Json page;
  const simdjson::error_code error = parser_.parse(body_).get(page);
  if (error == simdjson::MEMALLOC) return refuse("not enough memory for the response from " + path);
  if (error != simdjson::SUCCESS) {
    return refuse("the response from " + path + " is not JSON; expected the address of a master");
  }
  return page;
}

Result<Json> MasterQuery::get(const std::string& path, const std::string& query) {
  return fetch({.method = "GET", .path = path, .query = query});
}

Result<Json> MasterQuery::summary(const std::string& parts, const std::string& older,
                                  const std::string& older_query) {
  if (!lacks_summary_) {
    auto page = get("/summary", "show=" + parts);
    // A master with accounts answers an unknown route with 403 instead of 404.
    lacks_summary_ = status_ == 404 || status_ == 403;
    if (!lacks_summary_) return page;
  }
  return get(older, older_query);
}

Result<void> MasterQuery::print(const std::string& path, const std::string& query) {
  bool begun = false;
  const auto write = [](const std::string& lines) -> Result<void> {
    const std::string text = shown_json(lines);
    if (std::fwrite(text.data(), 1, text.size(), stdout) == text.size() && std::fflush(stdout) == 0)
      return {};
    return refuse(std::string("cannot write to stdout: ") + std::strerror(errno));
  };
  const Duration timeout = finder_->options().timeout;
  const auto attempt = [&](const HttpClient&) -> ErrorOr<HttpResponse> {
    const HttpClient master =
        timed_client(finder_, leader_, {.answer = timeout, .record = timeout});
    std::string held;
    const auto take = [&](const std::string& part) -> ErrorOr<void> {
      held += part;
      if (!begun && held.size() < kBufferedBytesMax) return {};
      const std::size_t line_end = held.rfind('\n');
      if (line_end == std::string::npos) {
        if (held.size() < kAnswerBytesMax) return {};
        return refuse_as(ErrorKind::TooLarge, "the response is too large for this client");
      }
      begun = true;
      TRY(write(held.substr(0, line_end)));
      held.erase(0, line_end + 1);
      return {};
    };
    auto answer = master.download({.method = "GET", .path = path, .query = query}, take);
    // If part of the page has been printed, report the failure as status 502, so that try_masters()
    // does not retry the request.
    if (!answer && begun) return HttpResponse{.status = 502, .body = answer.error().message};
    if (answer && answer->status == 200) answer->body = std::move(held);
    return answer;
  };
  TRY(try_masters(attempt, Repeat::Harmless, true));
  if (!begun) TRY(parse_body(path));
  return write(body_);
}

Result<Json> MasterQuery::call(const std::string& path, const std::string& json) {
  return fetch({.method = "POST",
                .path = path,
                .headers = {{"Content-Type", "application/json"}},
                .body = json});
}

Result<Json> MasterQuery::read(const std::string& type) {
  if (type != "GET_STATE") return fetch(operator_call(type));
  const auto attempt = [&](const HttpClient& master) {
    // First check with a small call that the master responds, so that an unresponsive master does
    // not get the long timeout.
    auto answer = master.ask(operator_call("GET_MASTER"));
    if (!answer || answer->status != 200) return answer;
    return client_for_state(finder_, leader_).ask(operator_call(type));
  };
  TRY(try_masters(attempt, Repeat::Harmless, true));
  return parse_body("/api/v1");
}

Result<std::unique_ptr<RecordStream>> MasterQuery::subscribe(bool with_state) {
  leader_.clear();
  TRY(read("GET_MASTER"));  // This call only serves to find a master that responds.
  HttpRequest request = operator_call("SUBSCRIBE");
  if (!with_state) request.query = "state=false";
  auto stream = (with_state ? client_for_state(finder_, leader_) : client()).subscribe(request);
  if (!stream) return refuse("cannot subscribe: " + first_line_of(stream.error().message));
  return stream;
}

Result<void> MasterQuery::change(const std::string& type, const std::string& content,
                                 Repeat repeat) {
  return send(operator_call(type, content), repeat);
}

Result<void> MasterQuery::post(const std::string& path, const std::string& query) {
  return send({.method = "POST", .path = path, .query = query}, Repeat::Never);
}

Result<void> MasterQuery::put(const std::string& path, const std::string& json) {
  return send({.method = "PUT",
               .path = path,
               .headers = {{"Content-Type", "application/json"}},
               .body = json},
              Repeat::Harmless);
}

Result<void> MasterQuery::patch(const std::string& path, const std::string& json) {
  return send({.method = "PATCH",
               .path = path,
               .headers = {{"Content-Type", "application/json"}},
               .body = json},
              Repeat::Harmless);
}

std::string MasterQuery::principal() const {
  const std::string_view header = finder_->options().caller.authorization;
  const auto credential = basic_credential(header.substr(header.find(' ') + 1));
  return credential ? credential->principal : "";
}

Result<HttpClient> MasterQuery::agent(const std::string& id) {
  const auto page = get("/slaves", "slave_id=" + percent_encoded(id));
  TRY(page);
  const std::vector<Json> agents = list_in(*page, "slaves");
  if (agents.empty()) return refuse("this task's agent " + id + " is not connected to the master");
  return agent_in(agents.front());
}

Result<HttpClient> MasterQuery::agent_in(Json entry) {
  const std::string pid = text_in(entry, "pid");  // The pid has the form `slave(1)@IP:PORT`.
  agent_path_ = "/" + pid.substr(0, pid.find('@'));
  std::string address = pid.substr(pid.find('@') + 1);
  // If the agent listens on all addresses, connect to its hostname.
  if (address.starts_with("0.0.0.0:")) address.replace(0, 7, text_in(entry, "hostname"));
  return agent_at(address);
}

Result<HttpClient> MasterQuery::agent_at(const std::string& address) const {
  Caller caller = finder_->options().caller;
  if (caller.tls && !caller.authorization.empty()) {
    const auto tickets = std::make_shared<AgentTickets>(copy(), address);
    const auto first = tickets->header();
    if (!failed_as(first, ErrorKind::Unsupported)) {
      TRY(first);
      caller = {.tls = caller.tls->without_server_name(),
                .ticket = [tickets] { return tickets->header().value_or(""); }};
    }
  }
  return HttpClient::create(address, caller, {.answer = finder_->options().timeout});
}

int print_page(const Flags& flags, const std::string& path, const std::string& query,
               std::size_t left, const std::function<TableRows(Json page)>& rows) {
  auto master = MasterQuery::of(flags);
  if (!master) return bad_input(master.error().message);
  if (flags.has("json")) {
    const auto printed = master->print(path, query);
    return printed ? Met : bad_input(printed.error().message);
  }
  const auto page = master->get(path, query);
  if (!page) return bad_input(page.error().message);
  return print_out(shown_table(rows(*page), left), Met);
}

int print_summary(const Flags& flags, const std::string& parts, const std::string& path,
                  std::size_t left, const std::function<TableRows(Json page)>& rows) {
  if (flags.has("json")) return print_page(flags, path, "", left, rows);
  auto master = MasterQuery::of(flags);
  if (!master) return bad_input(master.error().message);
  const auto page = master->summary(parts, path);
  if (!page) return bad_input(page.error().message);
  return print_out(shown_table(rows(*page), left), Met);
}

}  // namespace meseta::cli
