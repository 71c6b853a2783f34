// loss_text.hpp formats the warnings about losses for all results. A loss is a property of the real
// cluster that the imported scenario lacks.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// Returns a sentence that says whether the result may be too optimistic or too pessimistic,
// followed by one line for each loss. Returns no lines if there are no losses.
[[nodiscard]] std::vector<std::string> caveats_of(std::span<const LossSummary> losses);
// Returns the lines of caveats_of() formatted for a terminal, preceded by an empty line. Returns an
// empty string if there are no losses.
[[nodiscard]] std::string caveats_text(std::span<const LossSummary> losses);
// Returns a short warning about the losses, with a leading space so that it can be appended to the
// headline of an answer. Returns an empty string if there are no losses.
[[nodiscard]] std::string caveat_suffix(std::span<const LossSummary> losses);
// Adds the keys `errs` (the direction of the possible error) and `losses` to the open JSON object.
void write_losses(JsonWriter& json, std::span<const LossSummary> losses);

}  // namespace meseta
