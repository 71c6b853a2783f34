// These functions convert between UTC times, given as nanoseconds since 1970, and their text form
// in RFC 3339.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace meseta {

[[nodiscard]] std::int64_t utc_now();
// Formats a time in whole seconds, such as `2030-01-31T22:00:00Z`.
[[nodiscard]] std::string utc_text(std::int64_t ns);
// Parses a time such as `2030-01-31T22:00:00Z`. An offset such as `+01:00` is also accepted.
// Returns nothing if the text is not a valid time between the years 1970 and 2200.
[[nodiscard]] std::optional<std::int64_t> parse_utc(const std::string& text);

}  // namespace meseta
