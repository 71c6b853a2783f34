// base64.hpp is the older path of text/base64.hpp, with the older name.
#pragma once

#include "text/base64.hpp"

namespace meseta::cli {

[[deprecated("use to_base64")]] inline std::string page_base64(std::string_view bytes) {
  return to_base64(bytes);
}

}  // namespace meseta::cli
