// A story is the few lines of a finding that say what has happened, in the order of time.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/judge/observations.hpp"

namespace meseta::harness {

// Text of a framework as a part of one line: short, and without control characters.
[[nodiscard]] std::string story_word(std::string_view text);
[[nodiscard]] std::string story_line(const Observations& observations, const StoryLine& line);
// Such as `still runs on a-1`.
[[nodiscard]] std::string truth_of(const TaskRecord& task);

[[nodiscard]] std::vector<std::string> story_of(const Observations& observations, const Text& id,
                                                const TaskRecord& task);
// Its last line: what is true, and what the framework was told.
[[nodiscard]] std::string story_end(const Text& id, const TaskRecord& task);
// That of the command, with the last faults before `moment`.
[[nodiscard]] std::vector<std::string> story_until(const Observations& observations, Time moment);

}  // namespace meseta::harness
