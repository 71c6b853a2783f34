// A secret is a name that cannot be guessed: 128 random bits of the kernel, written as a UUID.
#pragma once

#include <string>

namespace meseta {

[[nodiscard]] std::string new_secret();

}  // namespace meseta
