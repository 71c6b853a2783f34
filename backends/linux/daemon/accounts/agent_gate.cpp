#include "backends/linux/daemon/accounts/agent_gate.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/accounts/machine_marks.hpp"
#include "backends/linux/daemon/accounts/machine_calls.hpp"
#include "backends/linux/io/net/credentials.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "backends/linux/io/net/secret_hash.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::accounts {

namespace {

constexpr const char* kNoticeFile = "agent/notice.json";
constexpr Duration kRenewalInterval = seconds(2);
// The timeout of a renewal request. It is long because, when an agent claims a new address, the
// leader can need ten seconds to find out that the old address does not answer.
constexpr Duration kRenewalTimeout = seconds(15);
// How long the machine's IP address must be missing before the agent switches to a new address. An
// address can be assigned late after a boot, or be missing while its network link restarts.
constexpr Duration kLostAddressTimeout = seconds(10);
constexpr Duration kCopyRenewalInterval = minutes(1);

Result<void> fetch_certificate(const AgentGate::Options& agent, const Names& masters,
                               const Machine* new_place) {
  const auto key = agent.folder.public_key("agent/agent");
  TRY(key);
  const Result<std::string> body = new_place == nullptr
                                       ? json_object({{"public_key", json_quoted(*key)}})
                                       : machine_claim(agent.folder, new_place);
  TRY(body);
  const auto client =
      HttpClient::create(join_texts(masters, ","), agent.caller, {.answer = kRenewalTimeout});
  TRY(client);
  const auto answer = client->ask({.method = "POST", .path = "/machines/renew", .body = *body});
  TRY(answer);
  simdjson::dom::parser parser;
  Json page;
  if (answer->status != 200 || parser.parse(answer->body).get(page) != simdjson::SUCCESS)
    return refuse(answer->body.substr(0, answer->body.find('\n')));
  const std::string certificate = text_in(page, "certificate");
  if (needs_renewal(certificate, unix_now()))
    return refuse("the clocks of this machine and the leader differ by more than an hour");
  return agent.folder.write("agent/agent.pem", certificate);
}

// Switches the machine to the IP address from which it reaches the masters, and gets a certificate
// for that address. Returns the new address, or an empty string if the address stays the same.
Result<std::string> follow_address(const AgentGate::Options& agent, const Names& masters) {
  auto record = agent.folder.record();
  TRY(record);
  const std::string& master = masters.front();
  const std::string ip = ip_towards(master.substr(0, master.rfind(':')));
  // Keep the address if there is no route to the master, for example because the network link is
  // down, or if the route still uses the old address.
  if (ip.empty() || ip == agent.record.machine.ip) return "";
  record->machine.ip = ip;
  TRY(fetch_certificate(agent, masters, &record->machine));
  TRY(agent.folder.save(*record));
  return std::string(ip);
}

struct AgentUpkeep {
  bool may_move = false;
  bool lacks_address = false;
  std::string new_ip;
  bool is_renewed = false;
  bool is_copy = false;
  std::string failure;

  void run(const AgentGate::Options& agent, const Names& masters) {
    is_copy = is_marked_as_copy(agent.folder);
    lacks_address = has_lost_address(agent.folder, agent.record);
    const Result<std::string> moved =
        lacks_address && may_move ? follow_address(agent, masters) : std::string();
    new_ip = moved.value_or("");
    if (!moved) failure = "cannot switch to the new address: " + moved.error().message;
    if (!moved || !needs_renewal(agent.folder.read("agent/agent.pem").value_or(""), unix_now()))
      return;
    const auto fetched = fetch_certificate(agent, masters, nullptr);
    is_renewed = fetched.has_value();
    if (!fetched) failure = "certificates: " + fetched.error().message;
  }
};

}  // namespace

AgentGate::AgentGate(Options options)
    : options_(std::move(options)),
      tickets_{options_.authority, options_.record.machine.agent_address()},
      notice_text_(options_.folder.read(kNoticeFile).value_or("")),
      notice_(read_notice(notice_text_).value_or(Notice{.masters = options_.record.masters})) {
  options_.master.on_notice([this](std::string_view text) { apply_notice(std::string(text)); });
  renew();
}

std::optional<HttpResponse> AgentGate::admit(const Route& route, HttpRequest& head) {
  std::optional<Role> role;
  std::string why =
      "An agent accepts only tickets issued by the leader, and accounts with the role metrics";
  if (const auto given = basic_credential(head.credentials("Basic"))) {
    const std::string hash = hash_of(given->secret);
    for (const auto& [principal, known] : notice_.scrapers) {
      if (principal != given->principal || !same_secret(known, hash)) continue;
      role = Role::Metrics;
      head.principal = principal;
    }
  } else if (route.handler != Handler::Executors && !head.credentials("Bearer").empty()) {
    auto ticket = tickets_.read(head.credentials("Bearer"), unix_now());
    if (!ticket || has_name(notice_.revoked, ticket->login)) {
      why = ticket ? "The login was revoked" : ticket.error().message;
    } else {
      role = ticket->role;
      head.principal = ticket->principal;
      head.login = ticket->login;
      head.needs_private_network = ticket->private_network;
      if (role != Role::Admin)
        head.owners = std::make_shared<const Names>(std::move(ticket->owners));
    }
  }
  return refusal(route, role, why);
}

void AgentGate::apply_notice(const std::string& text) {
  auto notice = read_notice(text);
  if (text == notice_text_ || !notice) return;
  notice_text_ = text;
  notice_ = *std::move(notice);
  options_.master.set_addresses(notice_.masters);
  streams().close_revoked(
      [this](const std::string& login) { return has_name(notice_.revoked, login); });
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
  const auto done = std::make_shared<AgentUpkeep>();
  const Time now = options_.reactor.clock().now();
  done->may_move = notice_.refuses_copies && !options_.record.is_master &&
                   address_lost_at_ <= now - kLostAddressTimeout;
  options_.reactor.run_in_background(
      Reactor::BackgroundQueue::General,
      [done, options = options_, masters = notice_.masters] { done->run(options, masters); },
      [this, done, now] {
        address_lost_at_ = done->lacks_address ? std::min(address_lost_at_, now) : kTimeMax;
        if (std::exchange(failure_, done->failure) != failure_ && !failure_.empty())
          options_.log.write(LogLevel::Error, "upkeep_failed", {{"why", failure_}});
        if (done->is_renewed) options_.log.write(LogLevel::Info, "certificate_renewed", {});
        new_ip_ = done->new_ip;
        if (!has_moved()) {
          return options_.reactor.after(done->is_copy ? kCopyRenewalInterval : kRenewalInterval,
                                        [this] { renew(); });
        }
        options_.log.write(LogLevel::Warning, "address_changed",
                           {{"from", options_.record.machine.ip}, {"to", new_ip_}});
        options_.reactor.stop();
      });
}

}  // namespace meseta::accounts
