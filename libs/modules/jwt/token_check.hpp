// TokenCheck verifies JSON Web Tokens (RFC 7519) that are signed by one issuer.
#pragma once

#include <cstdint>
#include <string>

#include "modules/jwt/keys.hpp"

namespace meseta::jwt {

struct TokenCheck {
  static constexpr std::size_t kTokenBytesMax = 16'384;

  std::string issuer;    // The required issuer. If empty, any issuer is accepted.
  std::string audience;  // The required audience. If empty, the token must not name an audience.
  std::string principal_claim = "sub";
  // The tolerated difference between the issuer's clock and this machine's clock.
  std::int64_t leeway_seconds = 60;

  // Verifies the token and returns its principal, or an error if the token is not valid. `now` is
  // the current time in seconds since 1970.
  [[nodiscard]] Result<std::string> principal_of(const std::string& token, const Keys& keys,
                                                 std::int64_t now) const;
};

}  // namespace meseta::jwt
