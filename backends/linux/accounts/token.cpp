#include "backends/linux/accounts/token.hpp"

#include <arpa/inet.h>
#include <openssl/rand.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/hex.hpp>
#include <boost/crc.hpp>
#include <charconv>

#include "backends/linux/io/net/address.hpp"
#include "engine/base/check.hpp"
#include "text/base64.hpp"

namespace meseta::accounts {

namespace {

constexpr std::size_t kTokenHeadBytes = 2;
constexpr std::size_t kTokenAddressBytes = 6;
constexpr std::size_t kFingerprintBytes = 32;
constexpr std::size_t kChecksumBytes = 2;
constexpr std::size_t kTokenTextMax = 1'024;

std::string as_hex(std::string_view bytes) {
  std::string text;
  boost::algorithm::hex_lower(bytes.begin(), bytes.end(), std::back_inserter(text));
  return text;
}

std::string from_hex(std::string_view text) {
  std::string bytes;
  for (; text.size() >= 2; text.remove_prefix(2)) {
    unsigned char byte = 0;
    std::from_chars(text.data(), text.data() + 2, byte, 16);
    bytes += static_cast<char>(byte);
  }
  return bytes;
}

std::string two_bytes(unsigned number) {
  return {static_cast<char>(number >> 8U), static_cast<char>(number)};
}

std::string token_checksum(std::string_view bytes) {
  boost::crc_16_type crc;
  crc.process_bytes(bytes.data(), bytes.size());
  return two_bytes(crc.checksum());
}

std::string packed_address(const std::string& address) {
  const std::size_t colon = address.find(':');
  std::string bytes(4, '\0');
  CHECK(inet_pton(AF_INET, address.substr(0, colon).c_str(), bytes.data()) == 1);
  return bytes + two_bytes(static_cast<unsigned>(std::atoi(address.c_str() + colon + 1)));
}

std::string unpacked_address(std::string_view bytes) {
  const auto at = [&](std::size_t i) { return static_cast<unsigned char>(bytes[i]); };
  std::string address;
  for (std::size_t i = 0; i < 4; ++i) address += std::to_string(at(i)) + (i < 3 ? "." : ":");
  return address + std::to_string(at(4) << 8U | at(5));
}

}  // namespace

std::string encode_base64url(std::string_view bytes) {
  std::string word = to_base64(bytes);
  std::ranges::replace(word, '+', '-');
  std::ranges::replace(word, '/', '_');
  std::erase(word, '=');
  return word;
}

std::optional<std::string> decode_base64url(std::string_view word) {
  std::string text(word);
  std::ranges::replace(text, '-', '+');
  std::ranges::replace(text, '_', '/');
  return from_base64(text);
}

std::string new_token_secret() {
  std::array<unsigned char, Token::kSecretBytes> bytes{};
  CHECK(RAND_bytes(bytes.data(), bytes.size()) == 1);
  return as_hex({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
}

std::string to_text(const Token& token) {
  std::string bytes{static_cast<char>(token.kind), static_cast<char>(token.masters.size())};
  for (const std::string& master : token.masters) bytes += packed_address(master);
  bytes += from_hex(token.fingerprint) + from_hex(token.secret);
  return std::string(Token::kPrefix) + encode_base64url(bytes + token_checksum(bytes));
}

Result<Token> parse_token(std::string_view text) {
  std::string word(text.substr(0, kTokenTextMax));
  // Remove white space and quotes. This also removes a byte order mark and the zero bytes of UTF-16
  // text.
  std::erase_if(word, [](unsigned char c) { return c <= ' ' || c > '~' || c == '"' || c == '\''; });
  if (!word.starts_with(Token::kPrefix))
    return refuse("expected a token, which begins with " + std::string(Token::kPrefix));
  const std::string bytes = decode_base64url(word.substr(Token::kPrefix.size())).value_or("");
  const std::size_t masters = bytes.size() < kTokenHeadBytes ? 0 : bytes[1] & 0xFF;
  const std::size_t end =
      kTokenHeadBytes + masters * kTokenAddressBytes + kFingerprintBytes + Token::kSecretBytes;
  if (masters == 0 || masters > kAddressesMax || bytes.size() != end + kChecksumBytes ||
      token_checksum(bytes.substr(0, end)) != bytes.substr(end) ||
      (bytes[0] & 0xFF) > static_cast<int>(Token::Kind::Login)) {
    return refuse("the token is incomplete or mistyped; copy all of it again");
  }
  Token token{.kind = static_cast<Token::Kind>(bytes[0])};
  std::string_view rest = std::string_view(bytes).substr(kTokenHeadBytes);
  for (std::size_t i = 0; i < masters; ++i, rest.remove_prefix(kTokenAddressBytes))
    token.masters.push_back(unpacked_address(rest));
  token.fingerprint = as_hex(rest.substr(0, kFingerprintBytes));
  token.secret = as_hex(rest.substr(kFingerprintBytes, Token::kSecretBytes));
  return token;
}

}  // namespace meseta::accounts
