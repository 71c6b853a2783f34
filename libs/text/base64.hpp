// to_base64() and from_base64() convert bytes as HTTP headers and JSON have them (RFC 4648).
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace meseta {

[[nodiscard]] std::string to_base64(std::string_view bytes);
// White space is skipped. The padding is complete or absent. None: the text is not base64.
[[nodiscard]] std::optional<std::string> from_base64(std::string_view text);

}  // namespace meseta
