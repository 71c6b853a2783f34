// parse_key_set() is the reader of a JSON Web Key Set (RFC 7517).
//
// It skips the keys that cannot verify a signature here, as a provider's set also has others.
#pragma once

#include <optional>
#include <string_view>

#include "modules/jwt/keys.hpp"

namespace meseta::jwt {

// `algorithm`: the only one that is allowed. None: all that have public keys. Errors quote no key.
[[nodiscard]] Result<Keys> parse_key_set(std::string_view text, std::optional<jwt_alg_t> algorithm);

}  // namespace meseta::jwt
