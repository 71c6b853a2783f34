// history_diff() finds the first event at which two recorded histories differ.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta::planning {

struct HistoryDiff {
  bool same = true;
  // A description of the difference, or a statement that there is none. It ends with a line feed.
  std::string text;
};

struct DiffSide {
  std::string name;  // The name by which HistoryDiff::text refers to this history.
  std::string_view bytes;
};

// Compares the first `until` events of two histories. Returns an error if one of the inputs is not
// a history file, or is damaged before the first difference.
[[nodiscard]] Result<HistoryDiff> history_diff(const DiffSide& left, const DiffSide& right,
                                               std::uint64_t until);

}  // namespace meseta::planning
