// A story is the part of a finding that lists the relevant events in chronological order, one per
// line.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/judge/observations.hpp"

namespace meseta::harness {

// Makes text from a framework safe to print within a line: truncates it to 255 bytes and replaces
// control characters with `?`.
[[nodiscard]] std::string printable_text(std::string_view text);
[[nodiscard]] std::string story_line(const Observations& observations, const StoryLine& line);
// Returns a phrase for the task's real state, such as `still runs on a-1`.
[[nodiscard]] std::string real_state_text(const TaskRecord& task);

[[nodiscard]] std::vector<std::string> story_of(const Observations& observations, const Text& id,
                                                const TaskRecord& task);
// Returns the last line of a task's story, which gives the task's real state and what the framework
// was told.
[[nodiscard]] std::string story_end(const Text& id, const TaskRecord& task);
// Returns the story of the command as a whole, including the last faults before `moment`.
[[nodiscard]] std::vector<std::string> story_until(const Observations& observations, Time moment);

}  // namespace meseta::harness
