// RouteAccess decides which requests need a credential, by the table of routes and a daemon's
// flags.
//
// It is the only place that reads those flags for a request, and that asks a client for a
// credential. A daemon asks it before it calls a handler. A handler asks it only about a call or an
// object that the body names.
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

  // These return the answer 401 if the client needs a credential and has no valid one.
  [[nodiscard]] std::optional<HttpResponse> refusal(const Route& route,
                                                    const HttpRequest& request) const;
  [[nodiscard]] std::optional<HttpResponse> refusal(Need need, const HttpRequest& request) const;

  // Says whether to read the body, and how long it may be.
  [[nodiscard]] HttpServer::Admission admission(const Route& route, const HttpRequest& head) const;

  [[nodiscard]] bool requires_credential(Need need) const;

 private:
  [[nodiscard]] HttpResponse challenge(Need need, const HttpRequest& request) const;

  const Security* security_;
  Server server_;
};

// Returns the right that the route requires for the method and the parameters of this request.
[[nodiscard]] Need need_of(const Route& route, const HttpRequest& request);

}  // namespace meseta::accounts
