// Account text is the waits by account, QOS and limit, and the error of a replay, as tables,
// sentences and JSON.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "text/json_writer.hpp"

namespace meseta {

struct AccountTable {
  std::string title;
  std::size_t left = 1;                        // Columns with words.
  std::vector<std::vector<std::string>> rows;  // The first names the columns.
};

// Leaves out tables without rows.
[[nodiscard]] std::vector<AccountTable> account_tables(const Summary& summary);
// It must have been measured.
[[nodiscard]] std::string replay_sentence(const ReplayError& replay);
// Returns a blank and the sentence with which the headline of an answer states the error. The
// result is empty if the error was not measured.
[[nodiscard]] std::string error_of_answer(const ReplayError& replay);
// Whether the replay is off by more than this change of the mean wait.
[[nodiscard]] bool hides_effect(const ReplayError& replay, Duration effect);
// `No recommendation: ...`
[[nodiscard]] std::string hidden_effect_sentence(const ReplayError& replay, Duration effect);

// Both add keys to the open object, if there is anything to say.
void write_accounts(const Summary& summary, JsonWriter& json);
void write_replay(const ReplayError& replay, JsonWriter& json);

}  // namespace meseta
