// lines_as_entries() converts a list with one entry on each line, as people write it in files, to
// the form `cpus:4;mem:1024`. It replaces each line feed by a `;`.
//
// Line feeds inside ranges and sets are kept. Each byte keeps its position, so columns in error
// messages stay correct.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

[[nodiscard]] std::string lines_as_entries(std::string_view text);

}  // namespace meseta
