// closest() finds the known word that a misspelled word was probably meant to be.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace meseta {

// Returns the candidate that differs from `word` by the fewest inserted, deleted, changed or
// swapped letters. A tie goes to the earlier candidate. Returns an empty string if no candidate is
// similar enough.
[[nodiscard]] std::string_view closest(std::string_view word,
                                       std::span<const std::string> candidates);

}  // namespace meseta
