// SecretResolver is a store from which an agent gets the secrets that tasks name.
//
//   1. Several threads call it at once. A call can block, but other launches may wait for it, so it
//      needs a time limit of its own.
//   2. It alone decides what a role can read.
//   3. A refusal fails the launch. The task's status and the log show it, so it quotes no value.
#pragma once

#include <cstddef>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

inline constexpr std::size_t kSecretBytesMax = 1U << 20U;

struct SecretRequest {
  std::string role;  // To which the master has allocated the task's resources. Never empty.
  // The task chooses both: at most 1,024 bytes each, without control characters.
  std::string name;      // Never empty.
  std::string key;       // A part of the secret. Empty: all of it.
  bool as_text = false;  // It becomes a variable or the login of a pull, not a file.
};

class SecretResolver {
 public:
  SecretResolver() = default;
  SecretResolver(const SecretResolver&) = delete;
  SecretResolver& operator=(const SecretResolver&) = delete;
  virtual ~SecretResolver() = default;

  // The task gets exactly these bytes, at most kSecretBytesMax.
  [[nodiscard]] virtual Result<std::string> resolve(const SecretRequest& request) const = 0;
};

}  // namespace meseta
