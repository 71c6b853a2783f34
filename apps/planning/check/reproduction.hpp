// This file helps to reproduce a failure of `meseta check`. It builds a scenario file and the
// command that repeats the failure with that file.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/check/check_plan.hpp"
#include "text/shell_word.hpp"
#include "text/yaml.hpp"

namespace meseta::planning {

// Reads the scenario at `path`, applies the overrides and makes all file paths absolute, so that
// the result can be saved in any folder.
[[nodiscard]] Result<YamlNode> portable_scenario(const std::string& path,
                                                 const std::vector<std::string>& overrides);
// Returns the value of `key` in the map. If the key is missing, it is added with an empty value.
YamlNode& value_at(YamlNode& map, const std::string& key);
void set_seed(YamlNode& root, std::uint64_t seed);
// Returns the lines as a YAML comment, with `#` before each line.
[[nodiscard]] std::string as_comment(const std::string& lines);

using QuoteWord = std::string (*)(const std::string& word);

// Returns the `meseta check` command line that runs the scenario at `path` with `seeds`. `more`
// holds further flags, each preceded by a space.
[[nodiscard]] std::string check_command_for(const std::string& path, const std::string& more,
                                            const std::string& seeds, QuoteWord quote = shell_word);
// Returns the plan's --set and --faults flags, each preceded by a space. Besides --seeds, these are
// the flags that change the scenario.
[[nodiscard]] std::string scenario_flags(const CheckPlan& plan, QuoteWord quote = shell_word);

// Runs the plan's only seed once more, and writes the events of the run to the file `plan.history`.
[[nodiscard]] Result<void> record_history(const CheckPlan& plan);

}  // namespace meseta::planning
