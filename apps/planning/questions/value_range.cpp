#include "planning/questions/value_range.hpp"

#include <numeric>
#include <vector>

#include "engine/base/number_text.hpp"
#include "model/results/measure.hpp"
#include "text/flag_value.hpp"

namespace meseta::planning {

namespace {

using Kind = ValueRange::Kind;

// The largest accepted value. It keeps the sum of two values, or of two indices, within 64 bits.
constexpr std::int64_t kRangeValueMax = std::int64_t{1} << 61U;
constexpr std::int64_t kSpanStepsMin = 20;

std::optional<std::int64_t> parse_of_kind(Kind kind, const std::string& text) {
  if (text == "0") return 0;
  const auto value = kind == Kind::Number ? parse_thousandths(text)
                     : kind == Kind::Span ? parse_duration(text)
                                          : parse_odds(text);
  return value <= kRangeValueMax ? value : std::nullopt;
}

// Returns the default step, which is the largest round number that divides both ends of the range.
// The written precision also counts: both `1.0` and `1.5` select steps of 0.1. For durations, the
// step must also divide the range into at least kSpanStepsMin steps.
std::int64_t default_step(const ValueRange& range, const ValueRange::Texts& texts) {
  const std::int64_t common = std::gcd(range.min, range.max);
  if (range.kind == Kind::Span) {
    for (const Duration unit :
         {hours(1), minutes(1), seconds(1), milliseconds(1), Duration{1000}}) {
      if (common % unit.ns == 0 && (range.max - range.min) / unit.ns >= kSpanStepsMin) {
        return unit.ns;
      }
    }
    return range.min == range.max ? std::max<std::int64_t>(common, 1) : 1;
  }
  std::int64_t step = range.kind == Kind::Number ? 1000 : 10'000;
  for (const std::string& text : {texts.min.value_or(""), texts.max}) {
    std::int64_t own = range.kind == Kind::Number ? 1000 : 10'000;
    for (std::size_t at = text.find('.');
         at != std::string::npos && own > 1 && ++at < text.size() && text[at] != '%';) {
      own /= 10;
    }
    step = std::min(step, own);
  }
  while (common % step != 0) step /= 10;
  return step;
}

}  // namespace

Result<ValueRange> ValueRange::parse(const Texts& texts) {
  ValueRange range;
  std::optional<std::int64_t> max;
  for (const Kind kind : {Kind::Number, Kind::Span, Kind::Share}) {
    range.kind = kind;
    max = parse_of_kind(kind, texts.max);
    if (max) break;
  }
  if (!max) {
    return invalid_value("--max", texts.max,
                         "a number with up to three decimals, a duration or a percentage");
  }
  range.max = *max;
  const std::string like = range.kind == Kind::Number ? "a number"
                           : range.kind == Kind::Span ? "a duration"
                                                      : "a percentage";
  const auto min = parse_of_kind(range.kind, texts.min.value_or("0"));
  if (!min || *min > range.max) {
    return invalid_value("--min", *texts.min, like + " no greater than --max (" + texts.max + ")");
  }
  range.min = *min;
  const auto step =
      texts.step ? parse_of_kind(range.kind, *texts.step) : default_step(range, texts);
  if (!step || *step == 0) return invalid_value("--step", *texts.step, like + " above 0");
  range.step = *step;
  if (!texts.min) range.min = std::min(range.step, range.max);
  return range;
}

std::int64_t ValueRange::last() const { return (max - min + step - 1) / step; }

std::int64_t ValueRange::at(std::int64_t index) const {
  return index == last() ? max : min + index * step;
}

std::string ValueRange::text(std::int64_t value) const {
  if (kind == Kind::Number) return decimal(value, 3);
  return kind == Kind::Span ? print_duration(value) : print_odds(value);
}

double ValueRange::number(std::int64_t value) const {
  return static_cast<double>(value) / (kind == Kind::Number ? 1e3 : kind == Kind::Span ? 1e9 : 1e6);
}

}  // namespace meseta::planning
