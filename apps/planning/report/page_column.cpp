#include "planning/report/page_column.hpp"

#include <cmath>
#include <cstdint>

#include "planning/report/page_json.hpp"
#include "text/base64.hpp"

namespace meseta::planning {

namespace {

void append_column_word(std::string& bytes, std::uint64_t word) {
  for (; word >= 128; word /= 128) bytes += static_cast<char>(128 + word % 128);
  bytes += static_cast<char>(word);
}

}  // namespace

std::string page_column(std::span<const double> values, double scale) {
  const auto rounded = [&](std::size_t i) { return std::llround(values[i] * scale); };
  std::string bytes;
  std::int64_t before = 0;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const std::int64_t step = rounded(i) - before;
    before += step;
    append_column_word(bytes, static_cast<std::uint64_t>(step < 0 ? -2 * step - 1 : 2 * step));
    if (step != 0) continue;
    const std::size_t first = i;
    while (i + 1 < values.size() && rounded(i + 1) == before) ++i;
    append_column_word(bytes, i - first);
  }
  return page_json::object({{"length", std::to_string(values.size())},
                            {"scale", page_json::number(scale)},
                            {"bytes", '"' + to_base64(bytes) + '"'}});
}

}  // namespace meseta::planning
