// The master encrypts the sensitive parts of a services file only if all masters have the same key.
// Otherwise a later leader without that key could not read the namespace, and would lock it.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/services/master/secrets_key.hpp"
#include "services/state.hpp"

namespace meseta {

struct KeyAgreement {
  // A message that names a master with a different key. Empty if all masters have the same key.
  std::string problem;
  SecretsKey key;
};
using FindKeyAgreement = std::function<KeyAgreement()>;

// If the sensitive parts of `stack` cannot be encrypted, marks them as not sensitive and returns a
// warning line. Otherwise returns an empty string. It may read or create the key file.
[[nodiscard]] std::string unmark_without_key(KeyAgreement agreement, services::Stack& stack);
// Returns a line that says that backups will need the key, if `stack` has sensitive parts and no
// service in `before` had any. Otherwise returns an empty string.
[[nodiscard]] std::string note_on_backups(const services::Stack& stack,
                                          const services::State& before);

}  // namespace meseta
