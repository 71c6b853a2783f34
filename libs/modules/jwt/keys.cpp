#include "modules/jwt/keys.hpp"

#include <utility>

#include "engine/base/try.hpp"

namespace meseta::jwt {

namespace {

// A public key must never serve as a secret.
Result<void> check_key(const std::string& key, const std::string& algorithm) {
  if (key.find("\"kty\"") != std::string::npos) {
    return refuse("it has JSON Web Keys; name it in the parameter jwks_file");
  }
  if (!algorithm.starts_with("HS")) {
    if (key.find("-----END PUBLIC KEY-----") != std::string::npos) return {};
    return refuse(algorithm + " needs a public key in PEM, as `openssl pkey -pubout` writes it");
  }
  if (key.find("-----BEGIN ") != std::string::npos) {
    return refuse("it has a key in PEM, but " + algorithm +
                  " needs a secret; set the parameter algorithm, such as RS256");
  }
  if (key.size() >= kSecretBytesMin) return {};
  return refuse(algorithm + " needs a secret of at least 32 bytes");
}

}  // namespace

Result<Keys> parse_single_key(std::string text, jwt_alg_t algorithm) {
  // Editors add a line end.
  if (text.ends_with('\n')) text.resize(text.size() - (text.ends_with("\r\n") ? 2 : 1));
  TRY(check_key(text, jwt_alg_str(algorithm)));
  return Keys{.list = {{.algorithms = {algorithm}, .bytes = std::move(text)}}};
}

}  // namespace meseta::jwt
