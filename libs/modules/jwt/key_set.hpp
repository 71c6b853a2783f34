// parse_key_set() parses a JSON Web Key Set (RFC 7517).
//
// Keys that this module cannot use to verify signatures are skipped, because a provider's key set
// also contains keys for other purposes.
#pragma once

#include <optional>
#include <string_view>

#include "modules/jwt/keys.hpp"

namespace meseta::jwt {

// Returns the usable keys of the set. If `algorithm` is set, only that algorithm is allowed.
// Otherwise all public-key algorithms are allowed. Error messages never contain key material.
[[nodiscard]] Result<Keys> parse_key_set(std::string_view text, std::optional<jwt_alg_t> algorithm);

}  // namespace meseta::jwt
