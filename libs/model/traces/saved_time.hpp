// saved_time() parses a date with a time of day, as Slurm writes it or as a spreadsheet rewrites
// it: `2030-01-31T22:00:00`, `1896127200`, `31.01.2030 22:00` or `1/31/30 10:00:00 PM`.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace meseta {

// The order of the day and the month in dates that end with the year.
enum class DateOrder : std::uint8_t { Unknown, DayFirst, MonthFirst };

// Returns the order of day and month in the date `text`, or Unknown if the text does not show the
// order.
[[nodiscard]] DateOrder date_order_of(std::string_view text);
// Parses a date and time into seconds since 1970. A time without a zone is taken as UTC. Returns
// nullopt if the text is invalid, or if it is ambiguous and `order` is Unknown.
[[nodiscard]] std::optional<std::int64_t> saved_time(std::string_view text, DateOrder order);

}  // namespace meseta
