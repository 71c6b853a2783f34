// ExecutorEndpoint is the v1 executor API: POST /api/v1/executor.
//
// The response to SUBSCRIBE is an endless stream of events. This stream and the executor's later
// calls together form the executor's session with its agent (see CustomExecutors). An executor
// authenticates with the token that it received at launch. An executor on the agent's own machine
// may omit the token, unless the agent is configured to require tokens.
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
  // `launcher` is the launcher that runs the executors. It must outlive the endpoint.
  ExecutorEndpoint(Reactor& reactor, SessionRouter& router, HostLauncher& launcher,
                   bool tokens_required);
  ~ExecutorEndpoint();
  ExecutorEndpoint(const ExecutorEndpoint&) = delete;
  ExecutorEndpoint& operator=(const ExecutorEndpoint&) = delete;

  // Registers an agent that runs in this process. `tokens` verifies the tokens of that agent's
  // executors.
  void add(NodeId agent, const ExecutorTokens& tokens) { agents_.emplace(agent, tokens); }

  // Returns true if the request's Authorization header has a valid executor token.
  [[nodiscard]] bool has_valid_token(const HttpRequest& head) const {
    return caller(head.header("Authorization")).has_value();
  }
  // Returns the container id of the executor whose token is in the request, or nullopt if the
  // request has no valid executor token.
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
  // Returns the executor that the bearer token in `authorization` belongs to, or nullopt if there
  // is no valid token.
  [[nodiscard]] std::optional<Caller> caller(std::string_view authorization) const;
  // Returns the executor that has the call's framework id and executor id, or nullopt if no agent
  // of this process runs such an executor.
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
  // The open subscriptions, keyed by a sequence number that grows with each new subscription.
  std::map<std::uint64_t, std::unique_ptr<Subscription>> subscriptions_;
  std::uint64_t subscribed_ = 0;
};

}  // namespace meseta
