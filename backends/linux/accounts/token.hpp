// A Token is a single string that lets a machine join a cluster, or a person log in.
//
// The string is `meseta1_`, followed by these fields in base64url: the kind, the number of masters,
// the IPv4 address and port of each master, the fingerprint of the cluster's CA certificate, the
// secret, and a checksum.
//
// The holder uses the fingerprint to verify the cluster before sending the secret. The checksum
// distinguishes a token that was copied incompletely from a token that the cluster does not accept.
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
  Names masters;            // The addresses of 1 to 16 masters, as IP:PORT.
  std::string fingerprint;  // The fingerprint of the CA certificate, from fingerprint_of().
  std::string secret;       // The secret in hexadecimal, from new_token_secret().

  friend bool operator==(const Token&, const Token&) = default;
};

[[nodiscard]] std::string new_token_secret();
[[nodiscard]] std::string to_text(const Token& token);
// Parses a token, ignoring white space and quotes. Error messages never quote any part of `text`.
[[nodiscard]] Result<Token> parse_token(std::string_view text);

// Encodes `bytes` in base64url (RFC 4648), without padding.
[[nodiscard]] std::string encode_base64url(std::string_view bytes);
[[nodiscard]] std::optional<std::string> decode_base64url(std::string_view word);

}  // namespace meseta::accounts
