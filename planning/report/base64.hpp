// Base64 is how a page holds bytes (RFC 4648).
#pragma once

#include <string>
#include <string_view>

namespace meseta::cli {

std::string page_base64(std::string_view bytes);

}  // namespace meseta::cli
