// to_base64() and from_base64() encode and decode base64 (RFC 4648), as it is used in HTTP headers
// and JSON.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace meseta {

[[nodiscard]] std::string to_base64(std::string_view bytes);
// Returns the decoded bytes, or nothing if the text is not valid base64. White space is skipped.
// The padding must be either complete or absent.
[[nodiscard]] std::optional<std::string> from_base64(std::string_view text);

}  // namespace meseta
