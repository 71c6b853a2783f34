// A log time is a moment in the output of a task, in nanoseconds since 1970.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace meseta::cli {

// What `docker logs` takes: a duration before `now`, seconds since 1970, or a time as in RFC 3339.
// That can end after the day, the hour or the minute, and is local time unless it has a zone.
[[nodiscard]] std::optional<std::int64_t> parse_log_time(const std::string& text, std::int64_t now);

// `2030-01-31T22:00:00.123456789Z`
[[nodiscard]] std::string log_time_text(std::int64_t time);

}  // namespace meseta::cli
