// The master stores the sensitive parts of a file as secrets only if all masters have the same key,
// because a leader without that key would lock the namespace.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/services/master/secrets_key.hpp"
#include "services/state.hpp"

namespace meseta {

struct KeyAgreement {
  std::string obstacle;  // Names a master that has another key. Empty if there is none.
  SecretsKey key;
};
using FindKeyAgreement = std::function<KeyAgreement()>;

// Unmarks the sensitive parts if they cannot be encrypted, and then returns a line with a warning.
// It can read or create the file of the key.
[[nodiscard]] std::string unmark_without_key(KeyAgreement agreement, services::Stack& stack);
// Returns a line if the stack has the first sensitive parts among the services of `before`.
[[nodiscard]] std::string note_on_backups(const services::Stack& stack,
                                          const services::State& before);

}  // namespace meseta
