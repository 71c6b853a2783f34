// Secrets are compared here, either with a password or with its hash as crypt(3) stores it, such as
// `$6$SALT$HASH`.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

// Whether `secret` is a hash. Another text that begins with `$` is a password. An error if it is
// a hash that cannot be verified.
[[nodiscard]] Result<bool> is_secret_hash(const std::string& secret);

// Whether both are the same. The time does not tell where they differ.
[[nodiscard]] bool same_secret(std::string_view a, std::string_view b);

// Whether it is the hash of `given`. This takes milliseconds.
[[nodiscard]] bool matches_hash(const std::string& given, const std::string& hash);

}  // namespace meseta
