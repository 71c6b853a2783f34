// Keys are what signatures of tokens are verified with.
#pragma once

#include <jwt.h>

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::jwt {

inline constexpr std::size_t kSecretBytesMin = 32;

struct Key {
  std::optional<std::string> id;      // None: it is for tokens with any `kid`.
  std::vector<jwt_alg_t> algorithms;  // A token that names another one is refused.
  std::string bytes;                  // The secret, or the public key in PEM.
};

struct Keys {
  std::vector<Key> list;
  std::string skipped;  // For each other key of the file, `; ` and why it is of no use.
};

// `text`: a secret, or a public key in PEM.
[[nodiscard]] Result<Keys> parse_single_key(std::string text, jwt_alg_t algorithm);

}  // namespace meseta::jwt
