// Question flags are the flags that all commands of `meseta plan` have, and their readers.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/questions/question.hpp"

namespace meseta::cli {

// Adds the flags of all questions. `seeds` is the default of `--seeds`.
[[nodiscard]] CommandLine with_question_flags(CommandLine line, const std::string& seeds);
// Reads the scenario, with the goals of `--goal`, and prints its warnings.
[[nodiscard]] Result<planning::Question> read_question(const CommandLine& line, const Flags& flags);

// Before the simulations of a question: tells the user which settings would shorten them.
void suggest_detail(const planning::Question& question);
[[nodiscard]] Flag goal_flag();

// The values of a repeatable flag, each of which can be a list with commas.
[[nodiscard]] std::vector<std::string> listed_values(const Flags& flags, const std::string& name);
// A percentage, in millionths.
[[nodiscard]] Result<std::uint64_t> share_in(const Flags& flags, const std::string& name,
                                             const std::string& standard);

// `--share`, and its value in millionths.
[[nodiscard]] Flag seed_share_flag();
[[nodiscard]] Result<std::uint64_t> seed_share_in(const Flags& flags);

}  // namespace meseta::cli
