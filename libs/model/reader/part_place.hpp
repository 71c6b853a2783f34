// place_of_part() finds where a part of a scenario is in its file. It is for errors that are
// detected after the scenario has been read.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// Returns the position of `part`, as `FILE:LINE:COLUMN` or `--set path=value`. `part` is a path
// such as `faults` or `cluster[0].resources`. If the file does not contain that part, returns the
// position of the nearest part that encloses it.
[[nodiscard]] std::string place_of_part(const std::string& file,
                                        const std::vector<std::string>& overrides,
                                        std::string_view part);

}  // namespace meseta
