// from_base64url() is the decoder of the bytes in tokens and keys.
#pragma once

#include <openssl/evp.h>

#include <algorithm>
#include <string>

namespace meseta::jwt {

// Also with padding, or with the letters of base64, as some providers write it. Empty: it is
// invalid.
[[nodiscard]] inline std::string from_base64url(std::string text) {
  std::replace(text.begin(), text.end(), '-', '+');
  std::replace(text.begin(), text.end(), '_', '/');
  while (text.ends_with('=')) text.pop_back();
  const std::size_t size = text.size() * 3 / 4;
  text.resize((text.size() + 3) / 4 * 4, '=');
  std::string bytes(text.size() / 4 * 3, '\0');
  const int written = EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                                      reinterpret_cast<const unsigned char*>(text.data()),
                                      static_cast<int>(text.size()));
  return written == static_cast<int>(bytes.size()) ? bytes.substr(0, size) : "";
}

}  // namespace meseta::jwt
