// A plain query is one text to a TCP server, which answers and then closes the connection.
#pragma once

#include <string>

#include "engine/base/time.hpp"

namespace meseta {

// The first 4 KiB of the answer. Empty if there is none in time. It blocks.
[[nodiscard]] std::string plain_query(const std::string& address, const std::string& question,
                                      Duration timeout);

}  // namespace meseta
