// summary_json() formats a summary as the JSON object that `meseta run --json` prints, followed by
// a line feed.
#pragma once

#include <cstddef>
#include <string>

#include "model/results/summary.hpp"

namespace meseta {

// The maximum number of tasks whose reasons for waiting are listed in the JSON. The CSV output has
// no such limit.
inline constexpr std::size_t kPendingReasonsMax = 100;

std::string summary_json(const Summary& summary);

}  // namespace meseta
