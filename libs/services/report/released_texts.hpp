// The released texts are the sentences in which 0.3.0 and earlier releases say what is a field now.
// A program reads them only from a scheduler or a journal that lacks the field.
//
// No other code decides by the words of a message. tools/tidy checks that, and lists the
// exceptions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "services/status.hpp"

namespace meseta::services {

// Returns the conditions that commands decide by, from the `detail` of an earlier scheduler.
[[nodiscard]] std::vector<ConditionStatus> conditions_in_detail(const std::string& detail);

// Returns the effects of a change from the lines of an earlier scheduler's answer. A number that
// the lines do not name is 0.
[[nodiscard]] std::vector<ChangeEffect> effects_in_answer(const std::string& lines);

// Returns one such line without its list of the keys that have changed.
[[nodiscard]] std::string without_changed_keys(const std::string& line);

// Returns the limit in MB if the cause in a journal is a kill for memory, or 0 if it names no
// limit.
[[nodiscard]] std::optional<std::uint32_t> memory_kill_in(std::string_view cause);

// Returns true if the sentence of an earlier master's page /why says that it knows no such task.
[[nodiscard]] bool says_task_is_unknown(std::string_view sentence);

}  // namespace meseta::services
