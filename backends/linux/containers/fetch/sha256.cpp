#include "backends/linux/containers/fetch/sha256.hpp"

#include <openssl/sha.h>

#include <array>

namespace meseta {

Sha256::Sha256() : hash_(EVP_MD_CTX_new(), EVP_MD_CTX_free) {
  EVP_DigestInit_ex(hash_.get(), EVP_sha256(), nullptr);
}

void Sha256::add(std::string_view bytes) {
  EVP_DigestUpdate(hash_.get(), bytes.data(), bytes.size());
}

std::string Sha256::hex() {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> bytes{};
  EVP_DigestFinal_ex(hash_.get(), bytes.data(), nullptr);
  std::string text;
  constexpr char kDigits[] = "0123456789abcdef";
  for (const unsigned char byte : bytes) text += {kDigits[byte >> 4U], kDigits[byte & 15U]};
  return text;
}

std::string digest_of(std::string_view bytes) {
  Sha256 hash;
  hash.add(bytes);
  return hash.digest();
}

}  // namespace meseta
