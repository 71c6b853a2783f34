// account_text.hpp formats the waiting times by Slurm account, QOS and limit, and the error of a
// trace replay, as tables, sentences and JSON.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "text/json_writer.hpp"

namespace meseta {

struct AccountTable {
  std::string title;
  std::size_t text_columns =
      1;  // The number of leading columns that hold text and are aligned left.
  // The cells of the table. The first row holds the column names.
  std::vector<std::vector<std::string>> rows;
};

// Returns the tables of waiting times by account, by QOS and by limit. Empty tables are omitted.
[[nodiscard]] std::vector<AccountTable> account_tables(const Summary& summary);
// Returns two sentences that compare the simulated and the recorded mean wait and state the
// replay's error. The error must have been measured (`replay.jobs > 0`).
[[nodiscard]] std::string replay_sentence(const ReplayError& replay);
// Returns a sentence that states the replay's error, with a leading space so that it can be
// appended to the headline of a plan's answer. Returns an empty string if the error was not
// measured.
[[nodiscard]] std::string replay_error_suffix(const ReplayError& replay);
// Returns true if the replay's error is larger than `effect`, a change in the mean wait. Such a
// change is too small to be trusted.
[[nodiscard]] bool hides_effect(const ReplayError& replay, Duration effect);
// Returns the sentence `No recommendation: ...`, which explains that the replay's error is larger
// than `effect`.
[[nodiscard]] std::string hidden_effect_sentence(const ReplayError& replay, Duration effect);

// write_accounts() and write_replay() add their keys to the JSON object that is currently open.
// They write nothing if there is no data.
void write_accounts(const Summary& summary, JsonWriter& json);
void write_replay(const ReplayError& replay, JsonWriter& json);

}  // namespace meseta
