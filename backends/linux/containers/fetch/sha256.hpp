// Sha256 computes the SHA-256 digest of data that arrive in parts.
#pragma once

#include <openssl/evp.h>

#include <memory>
#include <string>
#include <string_view>

namespace meseta {

class Sha256 {
 public:
  Sha256();

  void add(std::string_view bytes);
  // Call either hex() or digest(), and only once. Nothing can be added afterwards.
  [[nodiscard]] std::string hex();  // Returns 64 lower-case hexadecimal digits.
  // Returns the digest in the form that container images use, `sha256:HEX`.
  [[nodiscard]] std::string digest() { return "sha256:" + hex(); }

 private:
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> hash_;
};

[[nodiscard]] std::string digest_of(std::string_view bytes);

}  // namespace meseta
