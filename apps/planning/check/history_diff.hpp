// history_diff: finds the first event in which two histories differ.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta::planning {

struct HistoryDiff {
  bool same = true;
  std::string text;  // The difference, or that there is none. Ends with a line feed.
};

struct DiffSide {
  std::string name;  // Used in the text.
  std::string_view bytes;
};

// Compares up to event `until`. Refused if one of the two is not a history, or is damaged before
// the first difference.
[[nodiscard]] Result<HistoryDiff> history_diff(const DiffSide& left, const DiffSide& right,
                                               std::uint64_t until);

}  // namespace meseta::planning
