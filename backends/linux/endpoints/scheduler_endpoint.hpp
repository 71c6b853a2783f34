// SchedulerEndpoint is the v1 scheduler API: POST /api/v1/scheduler.
//
//     SUBSCRIBE      opens a stream of events, and a session with the master that ends with it
//     other calls    are sent to the master on that session; 202 means that they were sent
//
// For the master UPDATE_FRAMEWORK is another Subscribe on the session. An invalid one is refused
// here, because the master would end the session.
//
// Requests are checked in the same order as in Mesos, with the same status codes.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "api/scheduler.hpp"
#include "backends/linux/net/http_exchange.hpp"
#include "backends/linux/net/login.hpp"
#include "backends/linux/reactor/reactor.hpp"
#include "backends/linux/transport/agent_endpoint.hpp"
#include "backends/linux/transport/session_router.hpp"
#include "engine/master/master.hpp"
#include "modules/hook.hpp"

namespace meseta {

class SchedulerEndpoint {
 public:
  // The master is `node`. What it refers to must outlive it. `agent_number`: see DaemonInfo.
  SchedulerEndpoint(Reactor& reactor, SessionRouter& router, EventLog& log,
                    const AgentEndpoint& agents, const Master& master, NodeId node,
                    api::MasterAddress address, Login login, Duration heartbeat_interval,
                    std::function<std::uint32_t(AgentId)> agent_number = {}, Hook* hook = nullptr);
  ~SchedulerEndpoint();

  // The answer to a framework that must authenticate and has not, before its call is read.
  [[nodiscard]] std::optional<HttpResponse> refusal(const HttpRequest& head) const;
  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);
  // For a namespace of this master, which is authenticated as the principal that it names.
  void handle_namespace(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange,
                        Duration drain_delay);
  // Makes the last call of a namespace that has ended. False: earlier ones still wait.
  [[nodiscard]] bool tear_down(FrameworkId framework);

 private:
  class Subscription;

  // Only a namespace has a `drain_delay`.
  [[nodiscard]] HttpResponse respond(const HttpRequest& request,
                                     const std::shared_ptr<HttpExchange>& exchange,
                                     std::optional<Duration> drain_delay);
  // Keeps the frameworks of namespaces and those of clients apart: 200, 400 or 403.
  [[nodiscard]] HttpResponse check_origin(Subscribe& call,
                                          std::optional<Duration> drain_delay) const;
  // Sets the framework's principal to the authenticated one. False if it names another.
  [[nodiscard]] static bool set_principal(Subscribe& call,
                                          const std::optional<std::string>& principal);
  void subscribe(api::SchedulerCall call, const std::shared_ptr<HttpExchange>& exchange);
  // The subscription to which the call belongs. An error is the answer to the client.
  [[nodiscard]] tl::expected<Subscription*, HttpResponse> caller_of(
      FrameworkId framework, std::string_view stream_id,
      const std::optional<std::string>& principal) const;
  [[nodiscard]] HttpResponse handle_call(api::SchedulerCall call, Subscription& caller);
  [[nodiscard]] HttpResponse update(api::SchedulerCall call, Subscription& caller,
                                    const std::shared_ptr<HttpExchange>& exchange);
  // Whether the master would accept the update: 200, 400 or 403.
  [[nodiscard]] HttpResponse check_update(const Subscribe& update) const;
  [[nodiscard]] Subscription* find(FrameworkId framework) const;
  // Null if the master does not have it.
  [[nodiscard]] Ref<TaskInfo> find_task(FrameworkId framework, const Text& name) const;
  template <class Message>
  [[nodiscard]] Body body(Message message);
  template <class Message>
  void deliver(SessionId session, Message message);
  void send_heartbeats();
  [[nodiscard]] api::OfferedAgent describe(FrameworkId framework, AgentId agent) const;

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  const AgentEndpoint& agents_;
  const Master& master_;
  NodeId node_;
  api::MasterAddress address_;
  std::function<std::uint32_t(AgentId)> agent_number_;
  api::DescribeAgent describe_;
  Login login_;
  Duration heartbeat_interval_;
  Hook* hook_;
  std::map<FrameworkId, Subscription*> latest_;  // The latest of each subscribed framework.
  std::map<std::string, std::unique_ptr<Subscription>> subscriptions_;  // By stream id.
};

}  // namespace meseta
