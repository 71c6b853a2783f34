// A Gate is what stands before all routes of a daemon in a cluster with accounts. It finds out who
// the client is, and lets it pass only where its role may (accounts/routes.hpp).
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

  // Sets the principal in `head`, and returns the refusal, if any.
  [[nodiscard]] virtual std::optional<HttpResponse> admit(const Route& route,
                                                          HttpRequest& head) = 0;
  [[nodiscard]] OpenStreams& streams() { return streams_; }

 protected:
  // `why_unknown`: for a client without a role.
  [[nodiscard]] static std::optional<HttpResponse> refusal(const Route& route,
                                                           std::optional<Role> role,
                                                           const std::string& why_unknown);

 private:
  OpenStreams streams_;
};

inline constexpr const char* kChallenge = R"(Basic realm="meseta")";  // With the status 401.

}  // namespace meseta::accounts
