#include "backends/linux/io/net/secret_hash.hpp"

#include <crypt.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>

namespace meseta {

namespace {

struct Method {
  std::string_view prefix;
  // The number of characters after the last `$` of a hash, or 0 if crypt(3) does not support the
  // method.
  std::size_t size;
};

// The known hash methods. They are those of crypt(5), and unsupported methods that htpasswd and web
// frameworks use.
constexpr std::array kMethods{
    Method{"$y$", 43},       Method{"$gy$", 43},    Method{"$7$", 43},      Method{"$2a$", 53},
    Method{"$2b$", 53},      Method{"$2x$", 53},    Method{"$2y$", 53},     Method{"$6$", 86},
    Method{"$5$", 43},       Method{"$1$", 22},     Method{"$md5", 22},     Method{"$sha1$", 28},
    Method{"$3$", 32},       Method{"$apr1$", 0},   Method{"$argon2i$", 0}, Method{"$argon2d$", 0},
    Method{"$argon2id$", 0}, Method{"$scrypt$", 0}, Method{"$pbkdf2", 0},   Method{"$2$", 0},
    Method{"$P$", 0},        Method{"$H$", 0},      Method{"$S$", 0}};

}  // namespace

Result<bool> is_secret_hash(const std::string& secret) {
  const auto* const method = std::find_if(kMethods.begin(), kMethods.end(), [&](const Method& one) {
    return secret.starts_with(one.prefix);
  });
  if (method == kMethods.end()) return false;
  const std::string prefix(method->prefix);
  const int known = crypt_checksalt(secret.c_str());
  if (method->size == 0 || known == CRYPT_SALT_INVALID || known == CRYPT_SALT_METHOD_DISABLED) {
    return refuse("the secret is a hash of an unsupported method, " + prefix +
                  "; expected a password, or a hash as `mkpasswd` prints it");
  }
  if (secret.size() - secret.rfind('$') - 1 != method->size) {
    return refuse("the secret begins with " + prefix +
                  " but is not a complete hash; expected a password, or a hash as `mkpasswd` "
                  "prints it");
  }
  return true;
}

bool same_secret(std::string_view a, std::string_view b) {
  return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

bool matches_hash(const std::string& given, const std::string& hash) {
  const auto work = std::make_unique<crypt_data>();
  const char* const computed = crypt_r(given.c_str(), hash.c_str(), work.get());
  // crypt(3) reads a password only up to the first zero byte, so a password that contains such a
  // byte is rejected.
  return computed != nullptr && same_secret(computed, hash) &&
         given.find('\0') == std::string::npos;
}

}  // namespace meseta
