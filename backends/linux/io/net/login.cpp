#include "backends/linux/io/net/login.hpp"

namespace meseta {

Login::Identity Login::authenticate(const HttpRequest& request) const {
  if (request.principal || !required) return request.principal;
  const bool invalid = !request.header("Authorization").empty();
  HttpResponse response =
      refused(401, invalid ? "The credentials are invalid: expected a principal and its secret"
                           : "Authentication is required: expected a principal and its secret");
  response.headers.emplace_back("WWW-Authenticate", "Basic realm=\"" + realm + "\"");
  return tl::unexpected(std::move(response));
}

}  // namespace meseta
