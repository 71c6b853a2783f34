#include "backends/linux/daemon/libprocess/http_messenger.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "engine/base/check.hpp"

namespace meseta {

namespace {

bool is_for_agent(const MessageHead& head) { return head.receiver.starts_with("slave("); }

// Returns true if the request has a header that proxies add. Such requests are refused: all clients
// of a proxy share its address, so they could impersonate each other, and make the daemon connect
// to ports on the proxy's computer.
bool has_passed_proxy(const HttpRequest& request) {
  constexpr std::array<std::string_view, 4> kMarks{"Forwarded", "Via", "X-Forwarded-For",
                                                   "X-Real-IP"};
  // A header with an empty value also counts, because a client can send an empty header before the
  // header that the proxy adds.
  return std::any_of(request.headers.begin(), request.headers.end(), [&](const auto& header) {
    return std::any_of(kMarks.begin(), kMarks.end(), [&](std::string_view mark) {
      return equals_ignoring_case(header.first, mark);
    });
  });
}

}  // namespace

HttpMessenger::HttpMessenger(Reactor& reactor, EventLog& log, const V0Options& options,
                             std::shared_ptr<const Tls> tls)
    : clock_(reactor.clock()),
      log_(log),
      enabled_(options.enabled),
      claims_(clock_, own_, options.claimable),
      links_(reactor, log, options, std::move(tls)) {}

HttpServer::Admission HttpMessenger::admit(const MessageHead& head, const HttpRequest& request) {
  if (!enabled_) return {.refusal = refuse_while_off(head, request)};
  ++received_;
  const auto refusal = [&](unsigned status, const std::string& why) -> HttpServer::Admission {
    record_drop(head, request.peer_ip, why);
    return {.refusal = refused(status, "The v0 message is refused: " + why)};
  };
  // Refuse messages from web pages. A browser sends an Origin header with every POST.
  if (!request.header("Origin").empty()) return refusal(403, "web pages may not send v0 messages");
  if (has_passed_proxy(request)) return refusal(403, "it came through a proxy; connect directly");
  if (request.peer_ip == 0)
    return refusal(400, "expected an IPv4 connection to the daemon's TCP port");
  const auto from = Pid::parse(head.sender, request.peer_ip);
  if (!from) return refusal(400, from.error().message);
  const auto allowed = claims_.check({.peer_ip = request.peer_ip, .local = request.local}, *from);
  if (!allowed) return refusal(400, allowed.error().message);

  HttpServer::Admission admission{.refusal = {}, .one_way = true};
  // Do not limit the message size for an executor, even if it has no link. An executor survives a
  // broken link from the agent, but exits if its own connection is closed.
  const bool may_be_executor = request.local && is_for_agent(head);
  if (!may_be_executor && !links_.knows(*from)) admission.body_bytes_max = kUnregisteredBodyMax;
  admission.on_read_failure = [this](const HttpRequest& part, const HttpResponse& failure) {
    record_drop(MessageHead::of(part).value_or(MessageHead()), part.peer_ip,
                failure.status == 0 ? "the connection closed in the middle of the message"
                                    : failure.body.substr(0, failure.body.find('\n')));
  };
  return admission;
}

HttpResponse HttpMessenger::refuse_while_off(const MessageHead& head, const HttpRequest& request) {
  const std::string why = "The v0 protocol is off; start this daemon with --v0-api";
  if (off_lines_.allows(clock_.now())) {
    log_.write(LogLevel::Warning, "v0_api_off",
               {{"from", std::string(head.sender)},
                {"peer", ipv4_text(request.peer_ip)},
                {"why", why},
                {"skipped", off_lines_.take_skipped()}});
  }
  return refused(403, why);
}

void HttpMessenger::handle(const MessageHead& head, const HttpRequest& request,
                           const std::shared_ptr<HttpExchange>& exchange) {
  HttpResponse answer{.status = 202};
  if (const auto receiver = receivers_.find(head.receiver); receiver != receivers_.end()) {
    auto from = Pid::parse(head.sender, request.peer_ip);
    CHECK(from.has_value());
    receiver->second({.from = *std::move(from),
                      .to = receiver_of(head, request),
                      .name = head.name,
                      .body = request.body,
                      .peer_ip = request.peer_ip,
                      .local = request.local,
                      .legacy_format = head.legacy_format,
                      .connection = exchange,
                      .http_1_0 = request.http_1_0});
  } else {
    record_drop(head, request.peer_ip,
                "this daemon has no process '" + std::string(head.receiver) + "'");
    answer = refused(404, "This daemon has no process with that name");
  }
  answer.silent = !head.wants_answer;
  exchange->answer(std::move(answer));
}

// Returns the pid under which the sender knows the receiving process. libmesos does not say which
// address it has connected to, so the address is inferred: masters are published under their
// advertised address, while executors are given the address on which their agent listens.
Pid HttpMessenger::receiver_of(const MessageHead& head, const HttpRequest& request) const {
  Pid pid{.id = std::string(head.receiver), .ip = request.own_ip, .port = own_.port};
  if (is_for_agent(head)) return pid;
  if (own_.advertised_ip != 0) pid.ip = own_.advertised_ip;
  if (own_.advertised_port != 0) pid.port = own_.advertised_port;
  const std::string_view host = request.header("Host");
  if (host.empty()) return pid;
  return Pid::parse(pid.id + "@" + std::string(host)).value_or(pid);
}

void HttpMessenger::receive_at(std::string id, Receiver receiver) {
  receivers_.insert_or_assign(std::move(id), std::move(receiver));
}

Result<void> HttpMessenger::may_claim(const Incoming& message, const Pid& pid) const {
  return claims_.check(message, pid);
}

std::unique_ptr<Messenger::Link> HttpMessenger::link(const Pid& from, const Pid& to,
                                                     Broken broken) {
  return links_.link(from, to, LinkPool::Peer::Known, std::move(broken));
}

std::unique_ptr<Messenger::Link> HttpMessenger::link_untrusted(const Pid& from, const Pid& to,
                                                               Broken broken) {
  return links_.link(from, to, LinkPool::Peer::Untrusted, std::move(broken));
}

void HttpMessenger::send(const Pid& from, const Pid& to, const api::v0::Message& message) {
  links_.send(from, to, message);
}

void HttpMessenger::trust(const Incoming& message) {
  if (const auto connection = message.connection.lock()) connection->set_useful();
}

std::shared_ptr<void> HttpMessenger::keep_open(const Incoming& message) {
  const auto connection = message.connection.lock();
  return connection ? connection->keep_open() : nullptr;
}

void HttpMessenger::drop(const Incoming& message, const std::string& why) {
  record_drop({.name = message.name, .sender = message.from.str()}, message.peer_ip, why);
}

void HttpMessenger::record_drop(const MessageHead& head, std::uint32_t peer_ip,
                                const std::string& why) {
  ++dropped_;
  if (!drop_lines_.allows(clock_.now())) return;
  log_.write(LogLevel::Warning, "v0_message_dropped",
             {{"from", std::string(head.sender)},
              {"name", std::string(head.name)},
              {"why", why},
              {"peer", ipv4_text(peer_ip)},
              {"skipped", drop_lines_.take_skipped()}});
}

void HttpMessenger::write_metrics(MetricWriter& out) const {
  if (!enabled_) return;
  out.add({"v0/messages_received", "v0_messages_received_total", "Messages from v0 drivers."}, {},
          received_);
  out.add({"v0/messages_dropped", "v0_messages_dropped_total",
           "Messages from v0 drivers that were refused or had no effect."},
          {}, dropped_);
  links_.write_metrics(out);
}

}  // namespace meseta
