// summary_json() is a summary as JSON: the object that `meseta run --json` prints, with a line
// feed.
#pragma once

#include <cstddef>
#include <string>

#include "model/results/summary.hpp"

namespace meseta {

inline constexpr std::size_t kPendingReasonsMax =
    100;  // Tasks with reasons in the JSON. The CSV has all.

std::string summary_json(const Summary& summary);

}  // namespace meseta
