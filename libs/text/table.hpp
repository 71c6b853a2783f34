// table() is a text table with aligned columns.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace meseta {

// All rows have the same number of cells. The first `left` columns are aligned left, the others
// right. Each line begins with `indent` spaces. Widths count characters of UTF-8.
std::string table(const std::vector<std::vector<std::string>>& rows, std::size_t left,
                  std::size_t indent);

}  // namespace meseta
