// table() formats rows of text as a table with aligned columns.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace meseta {

// All rows must have the same number of cells. The first `left` columns are aligned left, and the
// others right. Each line begins with `indent` spaces. Column widths are counted in UTF-8
// characters, not in bytes.
std::string table(const std::vector<std::vector<std::string>>& rows, std::size_t left,
                  std::size_t indent);

}  // namespace meseta
