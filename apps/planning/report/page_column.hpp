// page_column() compresses a long list of numbers for the HTML report.
// apps/web/report/run/column.js decodes it.
//
// Each number is multiplied by `scale` and rounded. Its difference d from the previous number is
// then zigzag-encoded: 2d if d is not negative, and -2d - 1 otherwise. A 0 is followed by the count
// of further zeros. These integers are written with 7 bits per byte, lowest bits first, and the
// bytes are encoded in Base64.
#pragma once

#include <span>
#include <string>

namespace meseta::planning {

// Returns a JSON object with the compressed `values`, their number and the scale.
std::string page_column(std::span<const double> values, double scale);

}  // namespace meseta::planning
