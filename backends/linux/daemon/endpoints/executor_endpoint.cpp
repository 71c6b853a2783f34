#include "backends/linux/daemon/endpoints/executor_endpoint.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "api/codec/ids.hpp"
#include "api/record_io.hpp"
#include "backends/linux/daemon/endpoints/remote_executor.hpp"
#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

namespace {

// The interval between HEARTBEAT events. Some executors exit when they receive an event that they
// do not know, so the interval is long enough that most executors end before the first heartbeat.
constexpr Duration kHeartbeat = minutes(30);

}  // namespace

// A Subscription combines an executor's HTTP event stream with its session with the agent.
class ExecutorEndpoint::Subscription final : public RemoteExecutor {
 public:
  Subscription(ExecutorEndpoint& endpoint, std::shared_ptr<HttpStream> stream, Caller caller,
               api::Encoding encoding)
      : RemoteExecutor({endpoint.reactor_, endpoint.router_, endpoint.launcher_, caller.agent}),
        stream_(std::move(stream)),
        caller_(std::move(caller)),
        encoding_(encoding) {}

  void closed() override { stream_->close(); }
  void send_heartbeat() { write_record(api::write_executor_heartbeat(encoding_)); }

  [[nodiscard]] bool belongs_to(const Caller& caller) const {
    return caller_.agent == caller.agent && caller_.claims.container == caller.claims.container;
  }

 private:
  void write(const Body& message) override {
    write_record(api::write_executor_event(message, encoding_, caller_.claims.container));
  }
  void write_record(const std::string& event) {
    if (!event.empty()) stream_->write(api::with_size_line(event));
  }

  std::shared_ptr<HttpStream> stream_;
  Caller caller_;
  api::Encoding encoding_;
};

ExecutorEndpoint::ExecutorEndpoint(Reactor& reactor, SessionRouter& router, HostLauncher& launcher,
                                   bool tokens_required)
    : reactor_(reactor), router_(router), launcher_(launcher), tokens_required_(tokens_required) {
  reactor_.after(kHeartbeat, [this] { send_heartbeats(); });
}

ExecutorEndpoint::~ExecutorEndpoint() = default;

void ExecutorEndpoint::send_heartbeats() {
  for (const auto& [number, subscription] : subscriptions_) subscription->send_heartbeat();
  reactor_.after(kHeartbeat, [this] { send_heartbeats(); });
}

std::optional<ExecutorEndpoint::Caller> ExecutorEndpoint::caller(
    std::string_view authorization) const {
  constexpr std::string_view kScheme = "Bearer ";
  if (!equals_ignoring_case(authorization.substr(0, kScheme.size()), kScheme)) return std::nullopt;
  const std::string token(authorization.substr(kScheme.size()));
  for (const auto& [agent, tokens] : agents_) {
    if (auto claims = tokens.verify(token)) return Caller{agent, *std::move(claims)};
  }
  return std::nullopt;
}

std::optional<ExecutorEndpoint::Caller> ExecutorEndpoint::caller(
    const api::ExecutorCall& call) const {
  for (const auto& [agent, tokens] : agents_) {
    std::string container = launcher_.container_of(agent, call.framework, call.executor);
    if (container.empty()) continue;
    return Caller{agent,
                  {.framework = to_string(call.framework),
                   .executor = call.executor.str(),
                   .container = std::move(container)}};
  }
  return std::nullopt;
}

void ExecutorEndpoint::handle(const HttpRequest& request,
                              const std::shared_ptr<HttpExchange>& exchange) {
  HttpResponse response = respond(request, exchange);
  if (response.status != 200) exchange->answer(std::move(response));
}

// Handles the request and returns the response. Status 200 means that the exchange has been turned
// into an event stream, and the caller must not send the returned response.
HttpResponse ExecutorEndpoint::respond(const HttpRequest& request,
                                       const std::shared_ptr<HttpExchange>& exchange) {
  if (request.method != "POST") {
    HttpResponse response =
        refused(405, "Method " + request.method + " is not allowed: expected POST");
    response.headers.emplace_back("Allow", "POST");
    return response;
  }
  const std::string_view authorization = request.header("Authorization");
  std::optional<Caller> executor = caller(authorization);
  const bool needs_token = tokens_required_ || !request.local || !authorization.empty();
  if (!executor && needs_token) {
    HttpResponse response =
        refused(401, authorization.empty()
                         ? "Authentication is required: expected the executor's token"
                         : "The token is invalid: expected the token of an executor on this agent");
    response.headers.emplace_back("WWW-Authenticate", "Bearer realm=\"mesos-agent-executor\"");
    return response;
  }
  const auto encoding = encoding_of(request);
  if (!encoding) return encoding.error();
  auto call = api::read_executor_call(request.body, *encoding);
  if (!call) return refused(400, call.error().message);
  if (!executor) {
    executor = caller(*call);
    if (!executor)
      return refused(400, "Unknown executor: this agent runs no executor with these ids");
  } else if (call->framework != api::framework_id(executor->claims.framework) ||
             call->executor.view() != executor->claims.executor) {
    return refused(403, "The token belongs to another executor");
  }
  auto* const subscription = std::get_if<SubscribeExecutor>(&call->content);
  if (subscription == nullptr) return handle_call(*std::move(call), *executor);
  const auto answer = accepted_encoding(request.header_list("Accept"));
  if (!answer)
    return refused(406,
                   "The Accept header allows neither application/json nor application/x-protobuf");
  subscribe(std::move(*subscription), *executor, *answer, exchange);
  return {};
}

void ExecutorEndpoint::subscribe(SubscribeExecutor call, const Caller& caller,
                                 api::Encoding encoding,
                                 const std::shared_ptr<HttpExchange>& exchange) {
  const std::shared_ptr<HttpStream> stream =
      exchange->stream({.headers = {{"Content-Type", std::string(media_type(encoding))}}});
  const std::uint64_t number = ++subscribed_;
  Subscription& subscription =
      *(subscriptions_[number] = std::make_unique<Subscription>(*this, stream, caller, encoding));
  subscription.subscribe(std::move(call));
  stream->on_closed([this, number] {
    if (const auto entry = subscriptions_.extract(number)) entry.mapped()->end_session();
  });
}

HttpResponse ExecutorEndpoint::handle_call(api::ExecutorCall call, const Caller& caller) {
  // Search from the newest subscription, because an earlier subscription of the same executor may
  // still be open.
  const auto found = std::find_if(subscriptions_.rbegin(), subscriptions_.rend(),
                                  [&](const auto& one) { return one.second->belongs_to(caller); });
  if (found == subscriptions_.rend()) return refused(403, "The executor is not subscribed");
  found->second->deliver(std::move(call));
  return {.status = 202};
}

}  // namespace meseta
