// Loss text is how each result says what its scenario lacks of the real cluster.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// A sentence on the direction in which the result can be wrong, then a line for each loss. Empty
// without losses, like the next.
[[nodiscard]] std::vector<std::string> doubts_of(std::span<const LossSummary> losses);
// The same for a terminal, after an empty line.
[[nodiscard]] std::string doubts_text(std::span<const LossSummary> losses);
// A short sentence, after a space, for the line of the answer itself.
[[nodiscard]] std::string doubt_of_answer(std::span<const LossSummary> losses);
// The keys `errs` and `losses`.
void write_losses(JsonWriter& json, std::span<const LossSummary> losses);

}  // namespace meseta
