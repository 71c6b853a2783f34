// These functions compare a secret with a stored password, or with a password hash in the format of
// crypt(3), such as `$6$SALT$HASH`.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// Returns true if `secret` is a hash, and false if it is a plain password. A text that begins with
// `$` but not with the prefix of a known hash method is a password. Returns an error for a hash
// that cannot be verified.
[[nodiscard]] Result<bool> is_secret_hash(const std::string& secret);

// Returns true if `a` and `b` are equal. The running time does not reveal where they differ.
[[nodiscard]] bool same_secret(std::string_view a, std::string_view b);

// Returns true if `hash` is the hash of the password `given`. This takes milliseconds.
[[nodiscard]] bool matches_hash(const std::string& given, const std::string& hash);

}  // namespace meseta
