// A saved time is a date with a time of day, as Slurm writes it or as a spreadsheet saves it again:
// `2030-01-31T22:00:00`, `1896127200`, `31.01.2030 22:00` or `1/31/30 10:00:00 PM`.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace meseta {

// Of dates that end with the year.
enum class DateOrder : std::uint8_t { Unknown, DayFirst, MonthFirst };

// Unknown unless the text has only one reading.
[[nodiscard]] DateOrder date_order_of(std::string_view text);
// In seconds since 1970. Without a zone it is UTC. No value: it is invalid, or needs an order.
[[nodiscard]] std::optional<std::int64_t> saved_time(std::string_view text, DateOrder order);

}  // namespace meseta
