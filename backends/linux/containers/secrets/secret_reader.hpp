// SecretReader gets the values of the secrets of one container, within the limits of a container.
//
// It can block. No refusal quotes a value.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "api/command.hpp"
#include "modules/secret_resolver.hpp"

namespace meseta {

class SecretReader {
 public:
  // Without a resolver or a role, references are refused.
  SecretReader(const SecretResolver* resolver, std::string role)
      : resolver_(resolver), role_(std::move(role)) {}

  [[nodiscard]] Result<std::string> bytes(const api::Secret& secret) { return read(secret, false); }
  // What an environment and the JSON of the Docker engine can hold.
  [[nodiscard]] Result<std::string> text(const api::Secret& secret);
  // Adds `NAME=value` for each name that `environment` lacks: a hook can have set it.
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
