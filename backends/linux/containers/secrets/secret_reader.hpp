// SecretReader reads the values of one container's secrets, and enforces the per-container limits
// on their number and size.
//
// Its functions can block. Their error messages never quote the value of a secret.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "api/command.hpp"
#include "modules/secret_resolver.hpp"

namespace meseta {

class SecretReader {
 public:
  // If `resolver` is null or `role` is empty, secret references are refused and only inline values
  // can be read.
  SecretReader(const SecretResolver* resolver, std::string role)
      : resolver_(resolver), role_(std::move(role)) {}

  [[nodiscard]] Result<std::string> bytes(const api::Secret& secret) { return read(secret, false); }
  // Returns the secret's value as text. It must be UTF-8 without zero bytes, so that it can be put
  // into an environment variable or into JSON for the Docker engine.
  [[nodiscard]] Result<std::string> text(const api::Secret& secret);
  // Appends `NAME=value` to `environment` for each of `secrets`. A name that is already in
  // `environment` is skipped, because a hook can have set it.
  [[nodiscard]] Result<void> add_variables(const api::SecretVariables& secrets,
                                           std::vector<std::string>& environment);

 private:
  [[nodiscard]] Result<std::string> read(const api::Secret& secret, bool as_text);
  [[nodiscard]] Result<std::string> resolve(const api::Secret& reference, bool as_text) const;

  const SecretResolver* resolver_;
  std::string role_;
  std::size_t count_ = 0;
  std::size_t file_bytes_ = 0;
  std::size_t text_bytes_ = 0;
};

}  // namespace meseta
