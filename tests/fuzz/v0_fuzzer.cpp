// Fuzzes the way of a v0 message from the bytes of its request to the readers of its body.
//
// All that follows a request is added to its body, so that a body can grow without its length.
#include <memory>
#include <optional>
#include <tuple>

#include "api/v0/authentication.hpp"
#include "api/v0/executor.hpp"
#include "api/v0/scheduler.hpp"
#include "backends/linux/daemon/libprocess/http_messenger.hpp"
#include "backends/linux/io/net/request_parser.hpp"
#include "engine/base/check.hpp"
#include "tests/fuzz/fuzzer.hpp"

namespace meseta {

namespace {

constexpr std::uint32_t kOwnIp = 0xc000'0201;   // 192.0.2.1. Nothing connects to these.
constexpr std::uint32_t kPeerIp = 0xc000'0207;  // 192.0.2.7

class NoClient final : public HttpExchange {
 public:
  void answer(HttpResponse response) override {
    CHECK(response.status == 202 || response.status == 404);
  }
  std::shared_ptr<HttpStream> stream(HttpResponse) override { return nullptr; }
  bool disconnected() override { return true; }
  void upgrade(std::function<void(std::shared_ptr<FrameStream>)>) override {}
};

std::optional<HttpRequest> request_in(std::string_view text) {
  RequestParser parser;
  boost::system::error_code error;
  while (!text.empty() && !error && !parser.is_done()) {
    text.remove_prefix(parser.put(boost::asio::const_buffer(text.data(), text.size()), error));
  }
  if (!parser.is_done()) return std::nullopt;
  parser.request().body += text;
  return parser.request();
}

// No pid can add a header to a reply, or send it to another path.
void check_reply(const Pid& from, const Pid& to) {
  CHECK(Pid::parse(to.str()).value_or(Pid()) == to);
  const HeadTemplate form(from, to);
  const auto reply = request_in(form.before_name + "a.B" + form.before_length + "0\r\n\r\n");
  CHECK(reply && reply->headers.size() == 5 && reply->body.empty());
  const auto head = MessageHead::of(*reply);
  CHECK(head && head->receiver == to.id && head->name == "a.B" && head->sender == from.str());
}

void receive(const Messenger::Incoming& message) {
  CHECK(message.from.ip == kPeerIp || message.from.ip >> 24U == 10);
  check_reply(message.to, message.from);
  if (const auto call = api::v0::translate_call(message.name, message.body)) {
    std::ignore = api::v0::read_call(*call, {});
  }
  std::ignore = api::v0::read_from_executor(
      message.name, message.body,
      {.agent = "0000000000000001-S0", .framework = "0000000000000001-0000", .executor = "e"});
  if (!api::v0::authentication_named(message.name)) return;
  const auto pid = Pid::parse(api::v0::authentication_value(message.body).value_or(""), kPeerIp);
  if (pid) check_reply(message.to, *pid);
}

}  // namespace

void fuzz(std::string_view input) {
  static Reactor reactor;
  static EventLog log(LogLevel::Off);
  auto request = request_in(input);
  const auto head = request ? MessageHead::of(*request) : std::nullopt;
  if (!head) return;
  request->own_ip = kOwnIp;
  request->peer_ip = kPeerIp;
  HttpMessenger messenger(reactor, log, {.enabled = true, .claimable = {{10U << 24U, 8}}}, nullptr);
  messenger.set_address({.ip = kOwnIp, .port = 5050});
  for (const char* const id : {"master", "slave(1)"}) messenger.receive_at(id, receive);
  if (messenger.admit(*head, *request).refusal) return;
  messenger.handle(*head, *request, std::make_shared<NoClient>());
}

}  // namespace meseta
