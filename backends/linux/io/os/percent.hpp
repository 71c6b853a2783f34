// Percent-encoding (RFC 3986) makes names from clients safe for folders and for queries.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

// Encodes bytes that have a meaning in a path or a query, and a leading dot, as %XX. So the result
// is the name of one file, and never `.` or `..`. Letters, digits, `-_.` and `also_plain` stay.
[[nodiscard]] std::string percent_encoded(std::string_view name,
                                          std::string_view also_plain = ",:=@");

// Decodes a value of a query, where `+` is a space.
[[nodiscard]] std::string percent_decoded(std::string_view value);

}  // namespace meseta
