// Percent-encoding (RFC 3986) makes names from clients safe to use as folder names and in URL
// queries.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

// Returns `name` with each byte encoded as %XX, except for letters, digits, `-_.` and the
// characters in `also_plain`. A leading dot is encoded too. So the result is a single file name,
// and is never `.` or `..`.
[[nodiscard]] std::string percent_encoded(std::string_view name,
                                          std::string_view also_plain = ",:=@");

// Decodes the value of a query parameter. A `+` is decoded as a space.
[[nodiscard]] std::string percent_decoded(std::string_view value);

}  // namespace meseta
