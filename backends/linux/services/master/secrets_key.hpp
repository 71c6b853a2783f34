// SecretsKey is what keeps the secrets of services unreadable in the registry: AES-256-GCM.
//
// Each line of its file is a key. The first one seals and all of them open, so that a key can be
// replaced. A file that is no text is one key.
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
    std::string file;      // Empty: there is no key.
    bool creates = false;  // A file that is missing.
  };
  struct Opened {
    std::string text;
    bool outdated = false;  // It was not sealed with the first key.
  };

  explicit SecretsKey(Options options) : options_(std::move(options)) {}

  // Both read the file, unless that has succeeded before. Only provide() creates it.
  [[nodiscard]] Result<void> read();
  [[nodiscard]] Result<void> provide();

  // From 1 to 65,536: enough to tell that two masters seal with different keys, and too little to
  // test a guess. 0 before the file was read.
  [[nodiscard]] std::uint32_t id() const;

  // The file must have been read. It opens only with the same `name`.
  [[nodiscard]] std::string seal(std::string_view name, std::string_view text) const;
  [[nodiscard]] Result<Opened> open(std::string_view name, std::string_view sealed);

 private:
  Options options_;
  std::vector<std::string> keys_;
};

}  // namespace meseta
