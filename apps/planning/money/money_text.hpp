// monthly_text() formats a monthly price for display, for example as `280.32 EUR a month`.
#pragma once

#include <string>
#include <string_view>

#include "model/results/money_figures.hpp"

namespace meseta::planning {

[[nodiscard]] inline std::string monthly_text(Int128 millionths, std::string_view currency) {
  return money_text(millionths, currency) + " a month";
}

}  // namespace meseta::planning
