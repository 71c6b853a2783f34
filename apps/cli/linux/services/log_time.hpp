// This file parses and formats the times that `meseta logs` uses, which are in nanoseconds since
// 1970.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace meseta::cli {

// Parses a time in the formats that `docker logs` accepts: a duration before `now`, seconds since
// 1970, or an RFC 3339 time. An RFC 3339 time may stop after the day, the hour or the minute, and
// is local time unless it has a zone. Returns nullopt for any other text.
[[nodiscard]] std::optional<std::int64_t> parse_log_time(const std::string& text, std::int64_t now);

// Formats `time` in UTC with nanoseconds, such as `2030-01-31T22:00:00.123456789Z`.
[[nodiscard]] std::string log_time_text(std::int64_t time);

}  // namespace meseta::cli
