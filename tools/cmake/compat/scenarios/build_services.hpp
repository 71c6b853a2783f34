// This is the older path of model/reader/build_services.hpp, with a function that only programs of
// earlier releases use.
#pragma once

#include <string_view>

#include "model/reader/build_services.hpp"  // IWYU pragma: export

namespace meseta {

// Returns true if `name` has only lower-case letters, digits and `-`, and does not end with `-`.
// Unlike is_dns_label(), it checks neither the length nor the first character.
[[deprecated("use is_dns_label")]] inline bool is_label(std::string_view name) {
  return !name.ends_with('-') &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

}  // namespace meseta
