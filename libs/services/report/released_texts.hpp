// These functions parse messages of release 0.3.0 and earlier, which state only in words what later
// releases send in separate fields. A program uses them only if a scheduler's answer or a journal
// lacks the field.
//
// No other code may make decisions from the wording of a message. tools/tidy checks that, and lists
// the exceptions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "services/status.hpp"

namespace meseta::services {

// Parses the `detail` text from a scheduler of an earlier release, and returns the conditions in it
// that commands act on.
[[nodiscard]] std::vector<ConditionStatus> conditions_in_detail(const std::string& detail);

// Parses the answer that a scheduler of an earlier release gives to a change, and returns the
// effect on each service. A number that the answer does not mention is 0.
[[nodiscard]] std::vector<ChangeEffect> effects_in_answer(const std::string& lines);

// Returns one line of a scheduler's answer to a change, without the list of changed keys at its
// end.
[[nodiscard]] std::string without_changed_keys(const std::string& line);

// If a cause from a journal says that the task was killed for using too much memory, returns the
// limit in MB, or 0 if the cause names no limit. Returns nothing for any other cause.
[[nodiscard]] std::optional<std::uint32_t> memory_kill_in(std::string_view cause);

// Returns true if a sentence from the /why page of an earlier release's master says that the master
// does not know the task.
[[nodiscard]] bool says_task_is_unknown(std::string_view sentence);

}  // namespace meseta::services
