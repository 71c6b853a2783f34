#include "modules/jwt/token_check.hpp"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>

#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::jwt {

namespace {

using OwnedText = std::unique_ptr<char, decltype(&std::free)>;

// Of a token with a valid signature.
Result<JsonValue> claims_of(const std::string& token, const TokenCheck& check) {
  jwt_t* read = nullptr;
  const int error =
      jwt_decode(&read, token.c_str(), reinterpret_cast<const unsigned char*>(check.key.data()),
                 static_cast<int>(check.key.size()));
  const std::unique_ptr<jwt_t, decltype(&jwt_free)> owned(read, jwt_free);
  // Otherwise a public key could serve as the secret of HS256.
  if (error != 0 || jwt_get_alg(read) != check.algorithm) {
    return refuse(std::string("the token has no valid signature of ") +
                  jwt_alg_str(check.algorithm) + ", or a typ other than JWT");
  }
  if (OwnedText(jwt_get_headers_json(read, "crit"), std::free)) {
    return refuse("the token needs extensions that are not supported: crit");
  }
  const OwnedText text(jwt_get_grants_json(read, nullptr), std::free);
  auto claims = parse_json(text ? text.get() : "");
  return claims ? claims : refuse("the token's claims are not valid JSON");
}

// A time may have a fraction. None: the claim is no such number.
std::optional<std::int64_t> seconds_of(const JsonValue* claim) {
  if (claim == nullptr || claim->kind != JsonValue::Kind::Number) return std::nullopt;
  if (claim->text.find_first_of("eE") != std::string::npos) return std::nullopt;
  const auto whole = read_number(claim->text.substr(0, claim->text.find('.')));
  if (!whole || *whole > INT64_MAX) return std::nullopt;
  return static_cast<std::int64_t>(*whole);
}

bool is_text(const JsonValue* claim, const std::string& text) {
  return claim != nullptr && claim->kind == JsonValue::Kind::String && claim->text == text;
}

bool is_for(const JsonValue* claim, const std::string& audience) {
  if (audience.empty() || claim == nullptr) return audience.empty() && claim == nullptr;
  if (claim->kind != JsonValue::Kind::Array) return is_text(claim, audience);
  return std::any_of(claim->items.begin(), claim->items.end(),
                     [&](const JsonValue& each) { return is_text(&each, audience); });
}

}  // namespace

Result<std::string> TokenCheck::principal_of(const std::string& token, std::int64_t now) const {
  if (token.size() > kTokenBytesMax) return refuse("the token is longer than 16384 bytes");
  const auto claims = claims_of(token, *this);
  TRY(claims);
  const auto end = seconds_of(claims->find("exp"));
  if (!end) return refuse("the token has no time of expiry; expected the claim exp");
  if (now - leeway_seconds >= *end) return refuse("the token has expired");
  if (const JsonValue* const begin = claims->find("nbf")) {
    if (now + leeway_seconds < seconds_of(begin).value_or(INT64_MAX)) {
      return refuse("the token is not valid yet");
    }
  }
  if (!issuer.empty() && !is_text(claims->find("iss"), issuer)) {
    return refuse("the token is from another issuer");
  }
  if (!is_for(claims->find("aud"), audience)) return refuse("the token is for another audience");
  const JsonValue* const principal = claims->find(principal_claim);
  if (principal == nullptr || principal->kind != JsonValue::Kind::String ||
      principal->text.empty()) {
    return refuse("the token has no principal; expected the claim " + principal_claim);
  }
  return principal->text;
}

}  // namespace meseta::jwt
