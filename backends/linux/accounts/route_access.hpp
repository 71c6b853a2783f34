// RouteAccess decides which HTTP requests need a credential, based on the route table and on the
// daemon's authentication flags.
//
// No other code applies those flags to a request or asks a client for a credential. The daemon
// consults RouteAccess before it calls a handler. A handler consults RouteAccess only for a call or
// an object that is named in the request body.
#pragma once

#include <optional>

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/net/security.hpp"

namespace meseta::accounts {

class RouteAccess {
 public:
  // `security` must outlive this object. `server` is Master if the process has a master.
  RouteAccess(const Security& security, Server server) : security_(&security), server_(server) {}

  [[nodiscard]] const Route& route(const HttpRequest& request) const {
    return find_route(server_, request.path);
  }

  // Both overloads return a 401 response if the request needs a credential and has no valid one.
  // They return std::nullopt if the request may proceed.
  [[nodiscard]] std::optional<HttpResponse> refusal(const Route& route,
                                                    const HttpRequest& request) const;
  [[nodiscard]] std::optional<HttpResponse> refusal(RequiredRight need,
                                                    const HttpRequest& request) const;

  // Decides from the request's headers whether the server reads the body, and how large the body
  // may be.
  [[nodiscard]] HttpServer::Admission admission(const Route& route, const HttpRequest& head) const;

  [[nodiscard]] bool requires_credential(RequiredRight need) const;

 private:
  [[nodiscard]] HttpResponse challenge(RequiredRight need, const HttpRequest& request) const;

  const Security* security_;
  Server server_;
};

// Returns the right that the route requires for the method and the parameters of this request.
[[nodiscard]] RequiredRight required_right(const Route& route, const HttpRequest& request);

}  // namespace meseta::accounts
