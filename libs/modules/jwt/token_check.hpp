// TokenCheck is the verification of JSON Web Tokens (RFC 7519) that one issuer has signed.
#pragma once

#include <cstdint>
#include <string>

#include "modules/jwt/keys.hpp"

namespace meseta::jwt {

struct TokenCheck {
  static constexpr std::size_t kTokenBytesMax = 16'384;

  std::string issuer;    // Empty: any.
  std::string audience;  // Empty: the token must have none.
  std::string principal_claim = "sub";
  std::int64_t leeway_seconds = 60;  // By how much the clocks may differ.

  // The principal of a valid token. `now`: seconds since 1970.
  [[nodiscard]] Result<std::string> principal_of(const std::string& token, const Keys& keys,
                                                 std::int64_t now) const;
};

}  // namespace meseta::jwt
