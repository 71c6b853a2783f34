// ValueRange is the values of a setting that `meseta plan size` can try, in equal steps.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta::planning {

struct ValueRange {
  // Values are in thousandths, nanoseconds or millionths.
  enum class Kind : std::uint8_t { Number, Span, Share };

  Kind kind = Kind::Number;
  std::int64_t min = 0;
  std::int64_t max = 0;
  std::int64_t step = 1;

  struct Texts {
    std::optional<std::string> min;  // Without: one step.
    std::string max;
    std::optional<std::string> step;  // Without: by the precision of the bounds.
  };
  // Errors begin with --min, --max or --step.
  [[nodiscard]] static Result<ValueRange> parse(const Texts& texts);

  // The index of `max`. The last step can be shorter than the others.
  [[nodiscard]] std::int64_t last() const;
  [[nodiscard]] std::int64_t at(std::int64_t index) const;
  // As a scenario has it.
  [[nodiscard]] std::string text(std::int64_t value) const;
  // Durations are in seconds, shares are parts of 1.
  [[nodiscard]] double number(std::int64_t value) const;
};

}  // namespace meseta::planning
