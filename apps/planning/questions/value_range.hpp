// ValueRange is the evenly spaced values of a setting that `meseta plan size` can try.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta::planning {

struct ValueRange {
  // The type of the values. A Number is stored in thousandths, a Span (a duration) in nanoseconds,
  // and a Share (a percentage) in millionths.
  enum class Kind : std::uint8_t { Number, Span, Share };

  Kind kind = Kind::Number;
  std::int64_t min = 0;
  std::int64_t max = 0;
  std::int64_t step = 1;

  struct Texts {
    std::optional<std::string> min;  // The lowest value. The default is one step.
    std::string max;
    // The distance between values. The default depends on the precision of `min` and `max`.
    std::optional<std::string> step;
  };
  // Parses the range. Each error message begins with the flag at fault: --min, --max or --step.
  [[nodiscard]] static Result<ValueRange> parse(const Texts& texts);

  // Returns the index of `max`. The last step can be shorter than the other steps.
  [[nodiscard]] std::int64_t last() const;
  [[nodiscard]] std::int64_t at(std::int64_t index) const;
  // Formats `value` as it would be written in a scenario file.
  [[nodiscard]] std::string text(std::int64_t value) const;
  // Converts `value` to a plain number: a duration to seconds, and a percentage to a fraction of 1.
  [[nodiscard]] double number(std::int64_t value) const;
};

}  // namespace meseta::planning
