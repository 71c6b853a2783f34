// A Token is one word that lets a machine join a cluster, or a person log in.
//
//     meseta1_ and in base64url:  kind, number of masters, IPv4 and port of each,
//                                 fingerprint of the authority, secret, checksum
//
// By the fingerprint the holder knows the right cluster before it sends the secret. The checksum
// tells a token that was copied only in part from a wrong one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/accounts/rights.hpp"

namespace meseta::accounts {

struct Token {
  enum class Kind : std::uint8_t { Agent, Master, Login };

  static constexpr std::string_view kPrefix = "meseta1_";
  static constexpr std::size_t kSecretBytes = 16;

  Kind kind = Kind::Login;
  Names masters;            // IP:PORT, from 1 to 16.
  std::string fingerprint;  // As fingerprint_of() returns it.
  std::string secret;       // As new_token_secret() returns it.

  friend bool operator==(const Token&, const Token&) = default;
};

[[nodiscard]] std::string new_token_secret();
[[nodiscard]] std::string to_text(const Token& token);
// It passes over white space and quotes. Errors repeat no part of the text.
[[nodiscard]] Result<Token> parse_token(std::string_view text);

// Base64 for URLs (RFC 4648), without padding.
[[nodiscard]] std::string to_word(std::string_view bytes);
[[nodiscard]] std::optional<std::string> from_word(std::string_view word);

}  // namespace meseta::accounts
