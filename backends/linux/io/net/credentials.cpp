#include "backends/linux/io/net/credentials.hpp"

#include <tuple>

#include "backends/linux/io/net/secret_hash.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "text/base64.hpp"

namespace meseta {

namespace {

constexpr std::string_view kBasic = "Basic ";

const std::string* text_in(const JsonValue& object, std::string_view key) {
  const JsonValue* const value = object.find(key);
  const bool good =
      value != nullptr && value->kind == JsonValue::Kind::String && !value->text.empty();
  return good ? &value->text : nullptr;
}

}  // namespace

Result<Credentials> Credentials::parse(std::string_view json) {
  const auto read = parse_json(json);
  TRY(read);
  const JsonValue* const list = read->find("credentials");
  if (list == nullptr || list->kind != JsonValue::Kind::Array) {
    return refuse(
        "credentials: missing; expected {\"credentials\": [{\"principal\": \"NAME\", \"secret\": "
        "\"TEXT\"}]}");
  }
  Credentials credentials;
  for (const JsonValue& item : list->items) {
    const std::string* const principal = text_in(item, "principal");
    const std::string* const secret = text_in(item, "secret");
    if (principal == nullptr || secret == nullptr) {
      return refuse("column " + std::to_string(item.column) +
                    ": expected a principal and a secret, both non-empty strings");
    }
    // In a client's Authorization header, the principal ends at the first colon.
    if (principal->find(':') != std::string::npos) {
      return refuse("column " + std::to_string(item.column) + ": '" + *principal +
                    "': expected a principal without ':'");
    }
    const auto is_hash = is_secret_hash(*secret);
    if (!is_hash) {
      return refuse("column " + std::to_string(item.column) + ": '" + *principal +
                    "': " + is_hash.error().message);
    }
    if (*is_hash) credentials.decoy_hash_ = *secret;
    if (!credentials.secrets_.emplace(*principal, *secret).second) {
      return refuse("column " + std::to_string(item.column) + ": '" + *principal +
                    "': the principal is listed twice");
    }
  }
  return credentials;
}

bool Credentials::matches(const Credential& given) const {
  const auto found = secrets_.find(given.principal);
  const std::string known = found == secrets_.end() ? "" : found->second;
  if (has_hashes() && is_secret_hash(known).value_or(false)) {
    return matches_hash(given.secret, known);
  }
  if (same_secret(given.secret, known) && found != secrets_.end()) return true;
  // Verify a hash even though the result is not needed, so that the response time does not reveal
  // which principals exist.
  if (has_hashes()) std::ignore = matches_hash(given.secret, decoy_hash_);
  return false;
}

std::vector<std::string> Credentials::principals() const {
  std::vector<std::string> all;
  all.reserve(secrets_.size());
  for (const auto& [principal, secret] : secrets_) all.push_back(principal);
  return all;
}

std::optional<std::string> Credentials::stored_secret(const std::string& principal) const {
  const auto found = secrets_.find(principal);
  return found == secrets_.end() ? std::nullopt : std::optional(found->second);
}

Result<std::string> authorization_of(std::string_view json) {
  const auto read = parse_json(json);
  TRY(read);
  const std::string* const principal = text_in(*read, "principal");
  const std::string* const secret = text_in(*read, "secret");
  if (principal == nullptr || secret == nullptr) {
    return refuse("expected a principal and a secret, both non-empty strings");
  }
  if (principal->find(':') != std::string::npos)
    return refuse("principal: '" + *principal + "': expected a principal without ':'");
  return std::string(kBasic) + to_base64(*principal + ":" + *secret);
}

std::optional<Credential> basic_credential(std::string_view encoded) {
  const auto decoded = from_base64(encoded);
  if (!decoded) return std::nullopt;
  const std::size_t colon = decoded->find(':');
  if (colon == std::string::npos) return std::nullopt;
  return Credential{decoded->substr(0, colon), decoded->substr(colon + 1)};
}

}  // namespace meseta
