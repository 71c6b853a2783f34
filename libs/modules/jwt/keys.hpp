// Keys holds the keys with which the signatures of tokens are verified.
#pragma once

#include <jwt.h>

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::jwt {

inline constexpr std::size_t kSecretBytesMin = 32;

struct Key {
  // The key id. If it is absent, the key is tried for tokens with any `kid`.
  std::optional<std::string> id;
  // The algorithms that may be used with this key. The key is not tried for a token that names
  // another algorithm.
  std::vector<jwt_alg_t> algorithms;
  std::string bytes;  // The secret, or the public key in PEM.
};

struct Keys {
  std::vector<Key> list;
  // A text for messages that lists the unusable keys of the file. For each such key it contains `;
  // ` and the reason.
  std::string skipped;
};

// Parses a file that holds a single key. `text` is either a secret or a public key in PEM.
[[nodiscard]] Result<Keys> parse_single_key(std::string text, jwt_alg_t algorithm);

}  // namespace meseta::jwt
