// A UTC time is a number of nanoseconds since 1970, which people write as in RFC 3339.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace meseta {

[[nodiscard]] std::int64_t utc_now();
// `2030-01-31T22:00:00Z`
[[nodiscard]] std::string utc_text(std::int64_t ns);
// Also with an offset, such as `+01:00`. Empty: it is no time from 1970 to 2200.
[[nodiscard]] std::optional<std::int64_t> parse_utc(const std::string& text);

}  // namespace meseta
