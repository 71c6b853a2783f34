// ExecutorEndpoint is the v1 executor API: POST /api/v1/executor.
//
// The answer to SUBSCRIBE is an endless stream. Together with the later calls it is a session of
// the executor with its agent (CustomExecutors). Executors authenticate by the token that they were
// launched with. Unless that is required, an executor on this computer needs no token.
#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "api/executor.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class ExecutorEndpoint {
 public:
  // The launcher runs the executors, and must outlive the endpoint.
  ExecutorEndpoint(Reactor& reactor, SessionRouter& router, HostLauncher& launcher,
                   bool tokens_required);
  ~ExecutorEndpoint();
  ExecutorEndpoint(const ExecutorEndpoint&) = delete;
  ExecutorEndpoint& operator=(const ExecutorEndpoint&) = delete;

  // Adds an agent of this process, with the tokens of its executors.
  void add(NodeId agent, const ExecutorTokens& tokens) { agents_.emplace(agent, tokens); }

  // Whether the request has the token of an executor.
  [[nodiscard]] bool knows(const HttpRequest& head) const {
    return caller(head.header("Authorization")).has_value();
  }
  // The id of the container whose executor has the token of the request.
  [[nodiscard]] std::optional<std::string> container_of(const HttpRequest& head) const {
    const auto executor = caller(head.header("Authorization"));
    return executor ? std::optional(executor->claims.container) : std::nullopt;
  }
  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);

 private:
  class Subscription;
  struct Caller {
    NodeId agent;
    ExecutorTokens::Claims claims;
  };

  [[nodiscard]] HttpResponse respond(const HttpRequest& request,
                                     const std::shared_ptr<HttpExchange>& exchange);
  // The executor whose token it is.
  [[nodiscard]] std::optional<Caller> caller(std::string_view authorization) const;
  // The executor with the ids of the call, if it runs here.
  [[nodiscard]] std::optional<Caller> caller(const api::ExecutorCall& call) const;
  void subscribe(SubscribeExecutor call, const Caller& caller, api::Encoding encoding,
                 const std::shared_ptr<HttpExchange>& exchange);
  [[nodiscard]] HttpResponse handle_call(api::ExecutorCall call, const Caller& caller);
  void send_heartbeats();

  Reactor& reactor_;
  SessionRouter& router_;
  HostLauncher& launcher_;
  bool tokens_required_;
  std::map<NodeId, ExecutorTokens> agents_;
  // In the order of subscription.
  std::map<std::uint64_t, std::unique_ptr<Subscription>> subscriptions_;
  std::uint64_t subscribed_ = 0;
};

}  // namespace meseta
