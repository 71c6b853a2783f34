// These functions declare and read the flags that the subcommands of `meseta plan` share.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/questions/question.hpp"

namespace meseta::cli {

// Returns `line` with the flags that every `meseta plan` subcommand has. `seeds` is the default of
// `--seeds`.
[[nodiscard]] CommandLine with_question_flags(CommandLine line, const std::string& seeds);
// Reads the shared flags and the scenario, adds the goals from `--goal`, and prints the scenario's
// warnings.
[[nodiscard]] Result<planning::Question> read_question(const CommandLine& line, const Flags& flags);

// Tells the user which settings would make the simulations faster. Call this before the simulations
// start.
void suggest_detail(const planning::Question& question);
[[nodiscard]] Flag goal_flag();

// Returns all values of a repeatable flag. Each occurrence of the flag can be a comma-separated
// list.
[[nodiscard]] std::vector<std::string> listed_values(const Flags& flags, const std::string& name);
// Returns the percentage in the flag `name` in millionths, so that 100% is 1,000,000.
// `default_value` is the default value.
[[nodiscard]] Result<std::uint64_t> share_in(const Flags& flags, const std::string& name,
                                             const std::string& default_value);

// seed_share_flag() declares `--share`, the fraction of seeds that must meet all goals.
// seed_share_in() returns its value in millionths.
[[nodiscard]] Flag seed_share_flag();
[[nodiscard]] Result<std::uint64_t> seed_share_in(const Flags& flags);

}  // namespace meseta::cli
