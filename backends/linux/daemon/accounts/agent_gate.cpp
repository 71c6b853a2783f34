#include "backends/linux/daemon/accounts/agent_gate.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/io/net/credentials.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "backends/linux/io/net/secret_hash.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::accounts {

namespace {

constexpr const char* kNoticeFile = "agent/notice.json";
constexpr Duration kRenewalInterval = minutes(1);
constexpr Duration kRenewalRetry = seconds(2);
constexpr Duration kRenewalTimeout = seconds(5);

// Returns whether it was necessary.
Result<bool> renew_agent(const AgentGate::Options& agent, const Names& masters) {
  if (!needs_renewal(agent.folder.read("agent/agent.pem").value_or(""), unix_now())) return false;
  const auto key = agent.folder.public_key("agent/agent");
  TRY(key);
  const auto client =
      HttpClient::of(separated(masters, ","), agent.caller, {.answer = kRenewalTimeout});
  TRY(client);
  const auto answer = client->ask({.method = "POST",
                                   .path = "/machines/renew",
                                   .body = json_object({{"public_key", json_quoted(*key)}})});
  TRY(answer);
  simdjson::dom::parser parser;
  Json page;
  if (answer->status != 200 || parser.parse(answer->body).get(page) != simdjson::SUCCESS)
    return refuse(answer->body.substr(0, answer->body.find('\n')));
  const std::string certificate = text_in(page, "certificate");
  if (needs_renewal(certificate, unix_now()))
    return refuse("the clocks of this machine and the leader differ by more than an hour");
  TRY(agent.folder.write("agent/agent.pem", certificate));
  return true;
}

}  // namespace

AgentGate::AgentGate(Options options)
    : options_(std::move(options)),
      tickets_{options_.authority, options_.record.place.agent_address()},
      notice_text_(options_.folder.read(kNoticeFile).value_or("")),
      notice_(read_notice(notice_text_).value_or(Notice{.masters = options_.record.masters})) {
  options_.master.on_notice([this](std::string_view text) { take_notice(std::string(text)); });
  renew();
}

std::optional<HttpResponse> AgentGate::admit(std::string_view path, HttpRequest& head) {
  std::optional<Role> role;
  std::string why = "An agent takes only tickets of the leader, and the role metrics";
  if (const auto given = basic_credential(head.credentials("Basic"))) {
    const std::string hash = hash_of(given->secret);
    for (const auto& [principal, known] : notice_.scrapers) {
      if (principal != given->principal || !same_secret(known, hash)) continue;
      role = Role::Metrics;
      head.principal = principal;
    }
  } else if (path != "/api/v1/executor" && !head.credentials("Bearer").empty()) {
    auto ticket = tickets_.read(head.credentials("Bearer"), unix_now());
    if (!ticket || has_name(notice_.revoked, ticket->login)) {
      why = ticket ? "The login was revoked" : ticket.error().message;
    } else {
      role = ticket->role;
      head.principal = ticket->principal;
      head.login = ticket->login;
      if (role != Role::Admin)
        head.owners = std::make_shared<const Names>(std::move(ticket->owners));
    }
  }
  return refusal(Server::Agent, path, role, why);
}

void AgentGate::take_notice(const std::string& text) {
  auto notice = read_notice(text);
  if (text == notice_text_ || !notice) return;
  notice_text_ = text;
  notice_ = *std::move(notice);
  options_.master.set_addresses(notice_.masters);
  streams().cut([this](const std::string& login) { return has_name(notice_.revoked, login); });
  const auto written = std::make_shared<Result<void>>();
  options_.reactor.run_in_background(
      Reactor::BackgroundQueue::Ordered,
      [written, text, folder = options_.folder] { *written = folder.write(kNoticeFile, text); },
      [this, written] {
        if (*written) return;
        options_.log.write(LogLevel::Error, "upkeep_failed", {{"why", written->error().message}});
      });
}

void AgentGate::renew() {
  const auto renewed = std::make_shared<Result<bool>>();
  options_.reactor.run_in_background(
      Reactor::BackgroundQueue::General,
      [renewed, options = options_, masters = notice_.masters] {
        *renewed = renew_agent(options, masters);
      },
      [this, renewed] {
        const std::string why = *renewed ? "" : "certificates: " + renewed->error().message;
        if (std::exchange(failure_, why) != why && !why.empty())
          options_.log.write(LogLevel::Error, "upkeep_failed", {{"why", why}});
        if (renewed->value_or(false)) options_.log.write(LogLevel::Info, "certificate_renewed", {});
        options_.reactor.after(*renewed ? kRenewalInterval : kRenewalRetry, [this] { renew(); });
      });
}

}  // namespace meseta::accounts
