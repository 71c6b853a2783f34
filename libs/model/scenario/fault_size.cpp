#include "model/scenario/fault_size.hpp"

#include "engine/base/number_text.hpp"

namespace meseta {

namespace {

std::optional<std::int64_t> parse(FaultKind::Unit unit, std::string_view text) {
  switch (unit) {
    case FaultKind::Unit::None:
      return std::nullopt;
    case FaultKind::Unit::Odds:
      return parse_odds(text);
    case FaultKind::Unit::Time:
      return parse_duration(text);
    case FaultKind::Unit::Count:
      break;
  }
  const auto thousandths = parse_thousandths(text);
  if (!thousandths || *thousandths % 1000 != 0) return std::nullopt;
  return *thousandths / 1000;
}

}  // namespace

std::optional<std::int64_t> parse_fault_size(const FaultKind& kind, std::string_view text) {
  const auto size = parse(kind.unit, text);
  if (!size || *size < kind.size_min || kind.size_max < *size) return std::nullopt;
  return size;
}

std::string print_fault_size(const FaultKind& kind, std::int64_t size) {
  switch (kind.unit) {
    case FaultKind::Unit::None:
      return "";
    case FaultKind::Unit::Odds:
      return print_odds(size);
    case FaultKind::Unit::Time:
      return print_duration(size);
    case FaultKind::Unit::Count:
      break;
  }
  return std::to_string(size);
}

}  // namespace meseta
