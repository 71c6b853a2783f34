// new_secret() returns a string that cannot be guessed: 128 random bits from the kernel, formatted
// like a UUID.
#pragma once

#include <string>

namespace meseta {

[[nodiscard]] std::string new_secret();

}  // namespace meseta
