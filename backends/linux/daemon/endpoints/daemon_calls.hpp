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

// The client of the request, for the ACLs.
[[nodiscard]] Subject subject_of(const HttpRequest& request);

class DaemonCalls {
 public:
  // All references must outlive it.
  DaemonCalls(Reactor& reactor, DaemonPages& pages, const Authorizer& authorizer,
              accounts::RouteAccess access)
      : reactor_(reactor), pages_(pages), authorizer_(authorizer), access_(access) {}

  [[nodiscard]] const accounts::RouteAccess& access() const { return access_; }

  // False if the request has another call. A path that begins with `/slave(N)` gets the metrics of
  // that agent.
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
