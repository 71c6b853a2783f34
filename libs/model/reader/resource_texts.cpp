#include "model/reader/resource_texts.hpp"

#include <algorithm>
#include <string>

#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/attributes.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resources.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta {

namespace {

Refusal at_column(std::size_t column, const std::string& message) {
  return Refusal{"column " + std::to_string(column) + ": " + message};
}

}  // namespace

Result<void> check_resources(std::string_view text) {
  const auto resources = parse_resources(text);
  TRY(resources);
  if (resources->empty()) {
    return std::unexpected(
        at_column(1, "no resources are given; expected resources such as cpus:16;mem:65536"));
  }
  return {};
}

Result<void> check_alternatives(std::string_view text) {
  std::size_t begin = 0;
  for (;;) {
    const std::size_t bar = text.find('|', begin);
    const auto quantities = parse_quantities(text.substr(begin, bar - begin));
    if (!quantities) {
      const auto [column, message] = split_column(quantities.error().message);
      return std::unexpected(at_column(begin + column, message));
    }
    if (bar == std::string_view::npos) return {};
    begin = bar + 1;
  }
}

Result<void> check_attributes(std::string_view text) {
  const auto attributes = parse_attributes(text);
  TRY(attributes);
  return {};
}

std::pair<std::uint32_t, std::string> split_column(const std::string& message) {
  constexpr std::string_view kPrefix = "column ";
  const std::size_t colon = message.find(": ");
  if (!message.starts_with(kPrefix) || colon == std::string::npos) return {1, message};
  const auto column =
      read_number(std::string_view(message).substr(kPrefix.size(), colon - kPrefix.size()));
  return {static_cast<std::uint32_t>(column.value_or(1)), message.substr(colon + 2)};
}

std::optional<std::int64_t> parse_megabytes(std::string_view text) {
  const std::size_t end = std::min(text.find_first_not_of("0123456789."), text.size());
  const auto milli = parse_thousandths(text.substr(0, end));
  std::string unit(text.substr(end));
  if (unit.starts_with(' ')) unit.erase(0, 1);
  if (unit.empty()) unit = "m";
  for (char& c : unit) c = static_cast<char>(c | 0x20);
  const std::size_t power = std::string_view("bkmgt").find(unit.front());
  const std::string rest = unit.substr(1);
  const bool known = rest.empty() || (power > 0 && (rest == "b" || rest == "i" || rest == "ib"));
  if (!milli || power == std::string_view::npos || !known) return std::nullopt;
  const std::int64_t factor = std::int64_t{1} << (power > 2 ? 10 * (power - 2) : 0);
  const std::int64_t divisor = std::int64_t{1000} << (power < 2 ? 10 * (2 - power) : 0);
  if (*milli > INT64_MAX / 2 / factor) return std::nullopt;
  return (*milli * factor + divisor - 1) / divisor;
}

std::int64_t gpus_milli(std::string_view resources) {
  const auto parsed = parse_resources(resources);
  return parsed ? parsed->gpus().milli : 0;
}

}  // namespace meseta
