// The module meseta_jwt: an authenticator for JSON Web Tokens. docs/modules/access.md describes it.
#include "modules/module.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <ctime>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "modules/jwt/token_check.hpp"

namespace meseta::jwt {

namespace {

constexpr std::size_t kKeyBytesMax = 16'384;
constexpr std::size_t kSecretBytesMin = 32;
constexpr std::uint64_t kLeewaySecondsMax = 3'600;

bool looks_like_token(const std::string& text) {
  return text.starts_with("ey") && std::count(text.begin(), text.end(), '.') == 2;
}

class TokenAuthenticator final : public HttpAuthenticator {
 public:
  explicit TokenAuthenticator(TokenCheck check) : check_(std::move(check)) {}

  // Most frameworks know only basic authentication, so the password can be a token, too.
  [[nodiscard]] Result<std::optional<std::string>> authenticate(
      const AuthenticationRequest& request) const override {
    const bool basic = request.bearer.empty();
    const std::string& token = basic ? request.password : request.bearer;
    if (!looks_like_token(token)) return std::nullopt;
    auto principal = check_.principal_of(token, std::time(nullptr));
    TRY(principal);
    if (basic && *principal != request.user) return refuse("the token is for another principal");
    return *std::move(principal);
  }

 private:
  TokenCheck check_;
};

// Without the line end that editors add.
Result<std::string> read_key(const std::string& path) {
  const std::unique_ptr<std::FILE, decltype(&std::fclose)> file(std::fopen(path.c_str(), "rbe"),
                                                                std::fclose);
  std::string key(kKeyBytesMax + 1, '\0');
  if (file) key.resize(std::fread(key.data(), 1, key.size(), file.get()));
  if (!file || std::ferror(file.get()) != 0) {
    return refuse("key_file: " + path + ": " + std::strerror(errno));
  }
  if (key.size() > kKeyBytesMax) return refuse("key_file: expected at most 16384 bytes");
  if (key.ends_with('\n')) key.resize(key.size() - (key.ends_with("\r\n") ? 2 : 1));
  return key;
}

Result<void> check_key(const TokenCheck& check) {
  const std::string algorithm = jwt_alg_str(check.algorithm);
  if (!algorithm.starts_with("HS")) {
    if (check.key.find("-----BEGIN PUBLIC KEY-----") != std::string::npos) return {};
    return refuse("key_file: " + algorithm +
                  " needs a public key in PEM, as `openssl pkey -pubout` writes it");
  }
  if (check.key.find("-----BEGIN ") != std::string::npos) {
    return refuse("key_file: it has a key in PEM, but " + algorithm +
                  " needs a secret; set the parameter algorithm, such as RS256");
  }
  if (check.key.size() >= kSecretBytesMin) return {};
  return refuse("key_file: " + algorithm + " needs a secret of at least 32 bytes");
}

Result<void> set(const ModuleParameter& parameter, TokenCheck& check, std::string& key_file) {
  const auto& [name, value] = parameter;
  if (name == "key_file") {
    key_file = value;
  } else if (name == "issuer") {
    check.issuer = value;
  } else if (name == "audience") {
    check.audience = value;
  } else if (name == "principal_claim") {
    check.principal_claim = value;
  } else if (name == "algorithm") {
    check.algorithm = jwt_str_alg(value.c_str());
    if (check.algorithm != JWT_ALG_NONE && check.algorithm != JWT_ALG_INVAL) return {};
    return refuse("algorithm is " + meseta::quoted(value) +
                  "; expected HS, RS or ES with 256, 384 or 512, such as RS256");
  } else if (name == "leeway_seconds") {
    const auto number = read_number(value);
    if (!number || *number > kLeewaySecondsMax) {
      return refuse("leeway_seconds is " + meseta::quoted(value) + "; expected 0 to 3600");
    }
    check.leeway_seconds = static_cast<std::int64_t>(*number);
  } else {
    return refuse("unknown parameter " + meseta::quoted(name) +
                  "; expected key_file, algorithm, issuer, audience, principal_claim or "
                  "leeway_seconds");
  }
  return {};
}

Result<std::unique_ptr<HttpAuthenticator>> create(const ModuleParameters& parameters) {
  TokenCheck check;
  std::string key_file;
  for (const ModuleParameter& parameter : parameters) {
    TRY(set(parameter, check, key_file));
  }
  if (key_file.empty()) return refuse("the parameter key_file is missing");
  auto key = read_key(key_file);
  TRY(key);
  check.key = *std::move(key);
  TRY(check_key(check));
  return std::make_unique<TokenAuthenticator>(std::move(check));
}

}  // namespace

MESETA_MODULE(meseta_jwt, HttpAuthenticator, create, .author = "Meseta",
              .description = "Authenticates clients by JSON Web Tokens.");

}  // namespace meseta::jwt
