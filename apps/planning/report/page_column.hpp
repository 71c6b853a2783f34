// A page column is a long list of numbers in few bytes, for apps/web/report/run/column.js.
//
// Each number is multiplied by `scale` and rounded. Its difference d to the one before becomes 2d
// if it is positive and -2d - 1 if it is negative. A 0 is followed by the number of further zeros.
// All these are written with 7 bits in a byte, the lowest first, and then in Base64.
#pragma once

#include <span>
#include <string>

namespace meseta::planning {

// Page JSON.
std::string page_column(std::span<const double> values, double scale);

}  // namespace meseta::planning
