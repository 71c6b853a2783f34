// How URIs and the words of servers appear in logs and in the status of a task.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace meseta {

// Writes stars over the password, over a user without one, which is a token, and over the values
// of parameters such as `X-Amz-Signature`. The result is never longer. Takes malformed URIs, too.
[[nodiscard]] std::string masked_uri(std::string uri);

// One line of printable ASCII. A text that is too long loses its middle.
[[nodiscard]] std::string shown_line(std::string_view text, std::size_t bytes_max);

}  // namespace meseta
