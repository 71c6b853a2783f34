// A Gate checks every request to a daemon in a cluster with accounts. It authenticates the client,
// and admits the request only if the client's role may use the route (accounts/routes.hpp).
#pragma once

#include <optional>
#include <string>

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/daemon/accounts/open_streams.hpp"

namespace meseta::accounts {

class Gate {
 public:
  Gate() = default;
  Gate(const Gate&) = delete;
  Gate& operator=(const Gate&) = delete;
  virtual ~Gate() = default;

  // Authenticates the request and sets the principal in `head`. Returns the response with which to
  // refuse the request, or nullopt if the request is admitted.
  [[nodiscard]] virtual std::optional<HttpResponse> admit(const Route& route,
                                                          HttpRequest& head) = 0;
  [[nodiscard]] OpenStreams& streams() { return streams_; }

 protected:
  // Returns nullopt if `route` admits `role`. Otherwise returns a 403 response, or, if the client
  // is not authenticated and so has no role, a 401 response with the message `why_unknown`.
  [[nodiscard]] static std::optional<HttpResponse> refusal(const Route& route,
                                                           std::optional<Role> role,
                                                           const std::string& why_unknown);

 private:
  OpenStreams streams_;
};

// The value of the WWW-Authenticate header in responses with the status 401.
inline constexpr const char* kChallenge = R"(Basic realm="meseta")";

}  // namespace meseta::accounts
