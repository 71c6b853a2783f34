// SchedulerEndpoint is the v1 scheduler API: POST /api/v1/scheduler.
//
//     SUBSCRIBE      opens a stream of events, and a session with the master that ends with it
//     other calls    are sent to the master on that session; 202 means that they were sent
//
// Requests are checked in the same order as in Mesos, with the same status codes.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/daemon/endpoints/scheduler_gate.hpp"
#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta {

class SchedulerEndpoint {
 public:
  // The gate must outlive it.
  explicit SchedulerEndpoint(SchedulerGate& gate);
  ~SchedulerEndpoint();

  // Whether the framework that the call names has a subscription.
  [[nodiscard]] bool has_session(const HttpRequest& request) const;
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
  void subscribe(api::SchedulerCall call, const std::shared_ptr<HttpExchange>& exchange);
  // The subscription to which the call belongs. An error is the answer to the client.
  [[nodiscard]] tl::expected<Subscription*, HttpResponse> caller_of(
      FrameworkId framework, std::string_view stream_id,
      const std::optional<std::string>& principal) const;
  [[nodiscard]] HttpResponse update(api::SchedulerCall call, Subscription& caller,
                                    const std::shared_ptr<HttpExchange>& exchange);
  [[nodiscard]] Subscription* find(FrameworkId framework) const;
  void send_heartbeats();

  SchedulerGate& gate_;
  const Master& master_;
  std::map<FrameworkId, Subscription*> latest_;  // The latest of each subscribed framework.
  std::map<std::string, std::unique_ptr<Subscription>> subscriptions_;  // By stream id.
};

}  // namespace meseta
