// A plain query sends one text to a TCP server, which answers and then closes the connection.
#pragma once

#include <string>

#include "engine/base/time.hpp"

namespace meseta {

// Sends `question` to `address` and returns up to 4 KiB of the answer. Returns an empty string on
// an error or a timeout. This call blocks.
[[nodiscard]] std::string plain_query(const std::string& address, const std::string& question,
                                      Duration timeout);

}  // namespace meseta
