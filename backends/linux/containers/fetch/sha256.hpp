// Sha256 is the digest of bytes that come in parts.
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
  // Only one of these can be called, once, and nothing can be added afterwards.
  [[nodiscard]] std::string hex();                                  // 64 digits in lower case.
  [[nodiscard]] std::string digest() { return "sha256:" + hex(); }  // As images write it.

 private:
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> hash_;
};

[[nodiscard]] std::string digest_of(std::string_view bytes);

}  // namespace meseta
