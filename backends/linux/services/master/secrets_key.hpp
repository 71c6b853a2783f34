// SecretsKey encrypts (seals) and decrypts (opens) the secrets of services in the registry, with
// AES-256-GCM.
//
// Each line of the key file is a key. The first key encrypts, and any of the keys can decrypt, so
// that a key can be rotated. A binary file is treated as a single key.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

class SecretsKey {
 public:
  struct Options {
    std::string file;      // The path of the key file. If empty, there is no key.
    bool creates = false;  // If true, read_or_create() creates the key file if it is missing.
  };
  struct Opened {
    std::string text;
    // True if the text was encrypted with a key other than the first, and should be encrypted
    // again.
    bool outdated = false;
  };

  explicit SecretsKey(Options options) : options_(std::move(options)) {}

  // read() and read_or_create() load the key file, unless it has been loaded already.
  // read_or_create() also creates a missing file if `Options::creates` is set.
  [[nodiscard]] Result<void> read();
  [[nodiscard]] Result<void> read_or_create();

  // Returns a short fingerprint of the first key, from 1 to 65,536, or 0 if the file has not been
  // read. That is enough to notice that two masters use different keys, and too little to verify a
  // guessed key.
  [[nodiscard]] std::uint32_t id() const;

  // Encrypts `text`. The key file must have been read. The result can be decrypted only by passing
  // the same `name` to open().
  [[nodiscard]] std::string seal(std::string_view name, std::string_view text) const;
  [[nodiscard]] Result<Opened> open(std::string_view name, std::string_view sealed);

 private:
  Options options_;
  std::vector<std::string> keys_;
};

}  // namespace meseta
