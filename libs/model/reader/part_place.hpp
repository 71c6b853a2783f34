// place_of_part() is the place of a part of a scenario, for errors that are found after it was
// read.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// `part` is a path such as `faults` or `cluster[0].resources`. If the file does not have it, the
// place is that of the part around it. The result is `FILE:LINE:COLUMN` or `--set path=value`.
[[nodiscard]] std::string place_of_part(const std::string& file,
                                        const std::vector<std::string>& overrides,
                                        std::string_view part);

}  // namespace meseta
