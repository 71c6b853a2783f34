// The module meseta_jwt: an authenticator for JSON Web Tokens. docs/reference/modules.md describes
// it.
#include "modules/module.hpp"

#include <algorithm>
#include <ctime>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "modules/jwt/key_file.hpp"
#include "modules/jwt/key_set.hpp"
#include "modules/jwt/token_check.hpp"

namespace meseta::jwt {

namespace {

constexpr std::size_t kKeyBytesMax = 16'384;
constexpr std::size_t kKeySetBytesMax = 1U << 20U;
constexpr std::uint64_t kLeewaySecondsMax = 3'600;

bool looks_like_token(const std::string& text) {
  return text.starts_with("ey") && std::count(text.begin(), text.end(), '.') == 2;
}

class TokenAuthenticator final : public HttpAuthenticator {
 public:
  TokenAuthenticator(TokenCheck check, std::unique_ptr<KeyFile> keys)
      : check_(std::move(check)), keys_(std::move(keys)) {}

  // Most frameworks support only basic authentication, so a token is also accepted as the password.
  [[nodiscard]] Result<std::optional<std::string>> authenticate(
      const AuthenticationRequest& request) const override {
    const bool basic = request.bearer.empty();
    const std::string& token = basic ? request.password : request.bearer;
    if (!looks_like_token(token)) return std::nullopt;
    auto principal = check_.principal_of(token, *keys_->current_keys(), std::time(nullptr));
    TRY(principal);
    if (basic && *principal != request.user) return refuse("the token is for another principal");
    return *std::move(principal);
  }

 private:
  TokenCheck check_;
  std::unique_ptr<KeyFile> keys_;
};

struct Settings {
  TokenCheck check;
  std::string key_file;
  std::string jwks_file;
  std::optional<jwt_alg_t> algorithm;
};

Result<void> set(const ModuleParameter& parameter, Settings& settings) {
  TokenCheck& check = settings.check;
  const auto& [name, value] = parameter;
  if (name == "key_file") {
    settings.key_file = value;
  } else if (name == "jwks_file") {
    settings.jwks_file = value;
  } else if (name == "issuer") {
    check.issuer = value;
  } else if (name == "audience") {
    check.audience = value;
  } else if (name == "principal_claim") {
    check.principal_claim = value;
  } else if (name == "algorithm") {
    settings.algorithm = jwt_str_alg(value.c_str());
    if (settings.algorithm > JWT_ALG_NONE && settings.algorithm < JWT_ALG_TERM) return {};
    return refuse("algorithm is " + quote_input(value) +
                  "; expected HS, RS or ES with 256, 384 or 512, such as RS256");
  } else if (name == "leeway_seconds") {
    const auto number = read_number(value);
    if (!number || *number > kLeewaySecondsMax) {
      return refuse("leeway_seconds is " + quote_input(value) + "; expected 0 to 3600");
    }
    check.leeway_seconds = static_cast<std::int64_t>(*number);
  } else {
    return refuse("unknown parameter " + quote_input(name) +
                  "; expected key_file, jwks_file, algorithm, issuer, audience, "
                  "principal_claim or leeway_seconds");
  }
  return {};
}

KeyFile::Options key_file_of(const Settings& settings) {
  const auto algorithm = settings.algorithm;
  if (settings.key_file.empty()) {
    return {"jwks_file", settings.jwks_file, kKeySetBytesMax,
            [algorithm](const std::string& text) { return parse_key_set(text, algorithm); }};
  }
  return {"key_file", settings.key_file, kKeyBytesMax, [algorithm](const std::string& text) {
            return parse_single_key(text, algorithm.value_or(JWT_ALG_HS256));
          }};
}

Result<std::unique_ptr<HttpAuthenticator>> create(const ModuleParameters& parameters) {
  Settings settings;
  for (const ModuleParameter& parameter : parameters) {
    TRY(set(parameter, settings));
  }
  if (settings.key_file.empty() == settings.jwks_file.empty()) {
    return refuse("expected exactly one of the parameters key_file and jwks_file");
  }
  auto keys = std::make_unique<KeyFile>(key_file_of(settings));
  TRY(keys->load());
  return std::make_unique<TokenAuthenticator>(std::move(settings.check), std::move(keys));
}

}  // namespace

MESETA_MODULE(meseta_jwt, HttpAuthenticator, create, .author = "Meseta",
              .description = "Authenticates clients by JSON Web Tokens.");

}  // namespace meseta::jwt
