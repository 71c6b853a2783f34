#include "model/results/measure.hpp"

#include "engine/base/int128.hpp"
#include "model/results/money_figures.hpp"

namespace meseta {

Fraction fraction_of(Uint128 part, Uint128 whole) {
  if (whole == 0) return {};
  // Scale both numbers down so that part * 1,000,000 stays below 2^128. The resulting error is far
  // below a millionth.
  while (part >> 100U != 0 || whole >> 100U != 0) {
    part >>= 1U;
    whole >>= 1U;
  }
  if (whole == 0) return {};
  return {static_cast<std::int64_t>((part * 1'000'000 + whole / 2) / whole)};
}

std::string to_text(const Measure& measure) {
  if (!measure.present) return "-";
  const std::string sign = measure.value < 0 ? "-" : "";
  const std::uint64_t size = magnitude(measure.value);
  switch (measure.unit) {
    case Measure::Unit::Count:
      return sign + with_separators(size);
    case Measure::Unit::Fraction:
      // Between 99 % and 100 %, show up to three decimals, because one decimal cannot distinguish
      // availabilities such as 99.95 % and 99.99 %.
      if (990'000 < size && size < 1'000'000)
        return sign + decimal(static_cast<std::int64_t>(size / 10), 3) + " %";
      return sign + with_one_decimal(size, 10'000) + " %";
    case Measure::Unit::Thousandths: {
      std::string text = sign + with_separators(size / 1000);
      if (size % 1000 != 0) text += decimal(static_cast<std::int64_t>(size % 1000), 3).substr(1);
      return text;
    }
    case Measure::Unit::Seconds:
    case Measure::Unit::Millis:
      return to_text(Duration{measure.value});
    case Measure::Unit::Money:
      return money_text(measure.value, "");
  }
  return "?";
}

}  // namespace meseta
