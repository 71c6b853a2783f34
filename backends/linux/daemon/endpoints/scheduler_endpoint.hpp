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
  // `gate` must outlive the endpoint.
  explicit SchedulerEndpoint(SchedulerGate& gate);
  ~SchedulerEndpoint();

  // Returns true if the request contains a scheduler call whose framework is currently subscribed
  // at this endpoint.
  [[nodiscard]] bool has_session(const HttpRequest& request) const;
  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);
  // Like handle(), but for a call from a namespace that this master runs itself. The principal that
  // the call names is trusted without authentication. `drain_delay` is how long a drain gives the
  // namespace's tasks to move.
  void handle_namespace(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange,
                        Duration drain_delay);
  // Removes the framework of a namespace that has ended, by making a TEARDOWN call on its behalf.
  // Returns true if the call was made or the framework does not exist. Returns false if the
  // framework is not disconnected yet, so that its earlier calls may still be pending; the caller
  // must then try again later.
  [[nodiscard]] bool tear_down(FrameworkId framework);

 private:
  class Subscription;

  // Handles a request and returns the response. `drain_delay` is set only if the request comes from
  // a namespace of this master.
  [[nodiscard]] HttpResponse respond(const HttpRequest& request,
                                     const std::shared_ptr<HttpExchange>& exchange,
                                     std::optional<Duration> drain_delay);
  // Checks that a SUBSCRIBE from an external client neither takes over a namespace's framework nor
  // poses as one. Returns status 200 if the call may proceed, and 400 or 403 otherwise. A call from
  // a namespace, for which `drain_delay` is set, always passes, and the delay is stored in its
  // FrameworkInfo.
  [[nodiscard]] HttpResponse check_origin(Subscribe& call,
                                          std::optional<Duration> drain_delay) const;
  void subscribe(api::SchedulerCall call, const std::shared_ptr<HttpExchange>& exchange);
  // Returns the framework's current subscription if the stream id and the principal of a call match
  // it. Otherwise returns the error response for the client.
  [[nodiscard]] std::expected<Subscription*, HttpResponse> caller_of(
      FrameworkId framework, std::string_view stream_id,
      const std::optional<std::string>& principal) const;
  [[nodiscard]] HttpResponse update(api::SchedulerCall call, Subscription& caller,
                                    const std::shared_ptr<HttpExchange>& exchange);
  [[nodiscard]] Subscription* find(FrameworkId framework) const;
  void send_heartbeats();

  SchedulerGate& gate_;
  const Master& master_;
  // The most recent subscription of each subscribed framework.
  std::map<FrameworkId, Subscription*> latest_;
  // All open subscriptions, keyed by stream id.
  std::map<std::string, std::unique_ptr<Subscription>> subscriptions_;
};

}  // namespace meseta
