// from_base64url() decodes the base64url text that is used in JSON Web Tokens and Keys.
#pragma once

#include <openssl/evp.h>

#include <algorithm>
#include <string>

namespace meseta::jwt {

// Returns the decoded bytes, or an empty string if the text is invalid. Padding and the standard
// base64 alphabet are also accepted, because some identity providers use them.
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
