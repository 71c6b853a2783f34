// DaemonCalls are the calls of /api/v1 that masters and agents have in common: health, version,
// flags, metrics, logging level and files.
//
//     const auto encodings = call_encodings(request);
//     if (!encodings) return exchange->answer(encodings.error());
//     if (daemon_calls.handle(request, *encodings, exchange)) return;
//
// Each call needs the same authentication and authorization as the page with the same content.
#pragma once

#include <memory>

#include "api/daemon_call.hpp"
#include "backends/linux/accounts/route_access.hpp"
#include "backends/linux/daemon/pages/daemon_pages.hpp"
#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

// Returns the identity of the client that sent the request, in the form that the ACLs are checked
// against.
[[nodiscard]] Subject subject_of(const HttpRequest& request);

class DaemonCalls {
 public:
  // All reference arguments must outlive this object.
  DaemonCalls(Reactor& reactor, DaemonPages& pages, const Authorizer& authorizer,
              accounts::RouteAccess access)
      : reactor_(reactor), pages_(pages), authorizer_(authorizer), access_(access) {}

  [[nodiscard]] const accounts::RouteAccess& access() const { return access_; }

  // Answers the request and returns true if it contains one of the calls that masters and agents
  // have in common. Returns false without answering for any other call. If the path begins with
  // `/slave(N)`, GET_METRICS returns the metrics of that agent.
  [[nodiscard]] bool handle(const HttpRequest& request, CallEncodings encodings,
                            const std::shared_ptr<HttpExchange>& exchange);

 private:
  void answer(const api::DaemonCall& call, const HttpRequest& request, api::Encoding encoding,
              const std::shared_ptr<HttpExchange>& exchange);
  [[nodiscard]] HttpResponse set_level(const api::DaemonCall& call, const Subject& caller);
  void answer_from_disk(const api::DaemonCall& call, const Subject& caller, api::Encoding encoding,
                        const std::shared_ptr<HttpExchange>& exchange);

  Reactor& reactor_;
  DaemonPages& pages_;
  const Authorizer& authorizer_;
  accounts::RouteAccess access_;
};

}  // namespace meseta
