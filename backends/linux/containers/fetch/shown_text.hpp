// These functions make URIs and messages from servers safe to show in logs and in the status of a
// task.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace meseta {

// Returns `uri` with its secrets replaced by stars. Secrets are the password, a user name without a
// password (which is a token), and the values of parameters such as `X-Amz-Signature`. The result
// is never longer than `uri`. Malformed URIs are accepted.
[[nodiscard]] std::string masked_uri(std::string uri);

// Returns `text` as one line of printable ASCII. If it is longer than `bytes_max`, its middle is
// replaced by "...".
[[nodiscard]] std::string shown_line(std::string_view text, std::size_t bytes_max);

}  // namespace meseta
