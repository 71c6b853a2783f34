#include "modules/jwt/token_check.hpp"

#include <strings.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>
#include <set>

#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_cursor.hpp"
#include "modules/jwt/base64url.hpp"

namespace meseta::jwt {

namespace {

using OwnedText = std::unique_ptr<char, decltype(&std::free)>;
using OwnedToken = std::unique_ptr<jwt_t, decltype(&jwt_free)>;

// Returns a field of the token's header. The header is not verified yet, so the result may be used
// only to choose among the keys.
std::optional<std::string> header_field(const Result<JsonValue>& header, std::string_view name) {
  const JsonValue* const field = header ? header->find(name) : nullptr;
  return field == nullptr ? std::nullopt : std::optional(field->text);
}

// Returns true if the token's `typ` is absent or "JWT". This is checked here because only some
// versions of libjwt check it.
bool has_plain_type(jwt_t* token) {
  const char* const type = jwt_get_header(token, "typ");
  return type == nullptr || strcasecmp(type, "JWT") == 0;
}

Result<OwnedToken> verify_token(const std::string& token, const Keys& keys) {
  const auto header = parse_json(from_base64url(token.substr(0, token.find('.'))));
  const auto id = header_field(header, "kid");
  const jwt_alg_t algorithm = jwt_str_alg(header_field(header, "alg").value_or("").c_str());
  std::set<jwt_alg_t> expected;
  for (const Key& key : keys.list) {
    if (id && key.id && id != key.id) continue;
    expected.insert(key.algorithms.begin(), key.algorithms.end());
    // A key is tried only with its own algorithms. Otherwise an attacker could use a public key as
    // the secret of HS256.
    if (std::count(key.algorithms.begin(), key.algorithms.end(), algorithm) == 0) continue;
    jwt_t* read = nullptr;
    const int error =
        jwt_decode(&read, token.c_str(), reinterpret_cast<const unsigned char*>(key.bytes.data()),
                   static_cast<int>(key.bytes.size()));
    OwnedToken owned(read, jwt_free);
    if (error == 0 && jwt_get_alg(read) == algorithm && has_plain_type(read)) return owned;
  }
  if (expected.empty()) return refuse("the token is signed with an unknown key");
  std::string names;
  for (const jwt_alg_t one : expected) names += std::string(jwt_alg_str(one)) + ", ";
  return refuse("the token is not validly signed with " + names + "or its typ is not JWT");
}

// Verifies the token's signature and returns its claims.
Result<JsonValue> claims_of(const std::string& token, const Keys& keys) {
  const auto owned = verify_token(token, keys);
  TRY(owned);
  jwt_t* const read = owned->get();
  if (OwnedText(jwt_get_headers_json(read, "crit"), std::free)) {
    return refuse("the token needs extensions that are not supported: crit");
  }
  const OwnedText text(jwt_get_grants_json(read, nullptr), std::free);
  auto claims = parse_json(text ? text.get() : "");
  return claims ? claims : refuse("the token's claims are not valid JSON");
}

// Returns a time claim in whole seconds, dropping any fraction. Returns nothing if the claim is
// missing or is not a plain non-negative number.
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

bool has_audience(const JsonValue* claim, const std::string& audience) {
  if (audience.empty() || claim == nullptr) return audience.empty() && claim == nullptr;
  if (claim->kind != JsonValue::Kind::Array) return is_text(claim, audience);
  return std::any_of(claim->items.begin(), claim->items.end(),
                     [&](const JsonValue& each) { return is_text(&each, audience); });
}

}  // namespace

Result<std::string> TokenCheck::principal_of(const std::string& token, const Keys& keys,
                                             std::int64_t now) const {
  if (token.size() > kTokenBytesMax) return refuse("the token is longer than 16384 bytes");
  const auto claims = claims_of(token, keys);
  TRY(claims);
  const auto end = seconds_of(claims->find("exp"));
  if (!end) return refuse("the token has no expiry time; expected the claim exp");
  if (now - leeway_seconds >= *end) return refuse("the token has expired");
  if (const JsonValue* const begin = claims->find("nbf")) {
    if (now + leeway_seconds < seconds_of(begin).value_or(INT64_MAX)) {
      return refuse("the token is not valid yet");
    }
  }
  if (!issuer.empty() && !is_text(claims->find("iss"), issuer)) {
    return refuse("the token is from another issuer");
  }
  if (!has_audience(claims->find("aud"), audience))
    return refuse("the token is for another audience");
  const JsonValue* const principal = claims->find(principal_claim);
  if (principal == nullptr || principal->kind != JsonValue::Kind::String ||
      principal->text.empty()) {
    return refuse("the token has no principal; expected the claim " + principal_claim);
  }
  return principal->text;
}

}  // namespace meseta::jwt
