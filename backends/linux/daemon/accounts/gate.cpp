#include "backends/linux/daemon/accounts/gate.hpp"

namespace meseta::accounts {

std::optional<HttpResponse> Gate::refusal(const Route& route, std::optional<Role> role,
                                          const std::string& why_unknown) {
  if (route.admits(role)) return std::nullopt;
  if (role) {
    return refused(403, "Not authorized: an account with the role " + std::string(name_of(*role)) +
                            " may not use this endpoint; use an admin account");
  }
  HttpResponse response = refused(401, why_unknown);
  response.headers.emplace_back("WWW-Authenticate", kChallenge);
  return response;
}

}  // namespace meseta::accounts
