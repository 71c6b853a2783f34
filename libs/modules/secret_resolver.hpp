// SecretResolver is the interface of modules from which an agent gets the secrets that tasks refer
// to.
//
//   1. Several threads call the module concurrently. A call may block, but other launches may have
//      to wait for it, so the module needs its own time limit.
//   2. The module alone decides which secrets a role may read.
//   3. An error makes the launch fail. Its message appears in the task's status and in the log, so
//      it must not contain the value of a secret.
#pragma once

#include <cstddef>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

inline constexpr std::size_t kSecretBytesMax = 1U << 20U;

struct SecretRequest {
  // The role to which the master has allocated the task's resources. Never empty.
  std::string role;
  // The task chooses `name` and `key`. Each has at most 1,024 bytes and no control characters.
  std::string name;  // The name of the secret. Never empty.
  std::string key;   // Selects one part of the secret. If empty, the whole secret is requested.
  // True if the secret will be used as an environment variable or as the login for an image pull.
  // False if it will be written to a file.
  bool as_text = false;
};

class SecretResolver {
 public:
  SecretResolver() = default;
  SecretResolver(const SecretResolver&) = delete;
  SecretResolver& operator=(const SecretResolver&) = delete;
  virtual ~SecretResolver() = default;

  // Returns the value of the secret, which must not be longer than kSecretBytesMax. The task
  // receives exactly these bytes.
  [[nodiscard]] virtual Result<std::string> resolve(const SecretRequest& request) const = 0;
};

}  // namespace meseta
