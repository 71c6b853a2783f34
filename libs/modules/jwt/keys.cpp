#include "modules/jwt/keys.hpp"

#include <utility>

#include "engine/base/try.hpp"

namespace meseta::jwt {

namespace {

// Checks that the key has the form that the algorithm needs. In particular, a public key must never
// be used as an HMAC secret.
Result<void> check_key(const std::string& key, const std::string& algorithm) {
  if (key.find("\"kty\"") != std::string::npos) {
    return refuse("it contains JSON Web Keys; pass the file in the 'jwks_file' parameter");
  }
  if (!algorithm.starts_with("HS")) {
    if (key.find("-----END PUBLIC KEY-----") != std::string::npos) return {};
    return refuse(algorithm +
                  " needs a public key in PEM format, as written by `openssl pkey -pubout`");
  }
  if (key.find("-----BEGIN ") != std::string::npos) {
    return refuse("it contains a PEM key, but " + algorithm +
                  " needs a secret; set the 'algorithm' parameter, for example to RS256");
  }
  if (key.size() >= kSecretBytesMin) return {};
  return refuse(algorithm + " needs a secret of at least 32 bytes");
}

}  // namespace

Result<Keys> parse_single_key(std::string text, jwt_alg_t algorithm) {
  // Remove the final line ending, which editors add and which is not part of the key.
  if (text.ends_with('\n')) text.resize(text.size() - (text.ends_with("\r\n") ? 2 : 1));
  TRY(check_key(text, jwt_alg_str(algorithm)));
  return Keys{.list = {{.algorithms = {algorithm}, .bytes = std::move(text)}}};
}

}  // namespace meseta::jwt
