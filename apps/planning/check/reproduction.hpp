// A reproduction is a scenario file and the command that repeats a failure with it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/check/check_plan.hpp"
#include "text/shell_word.hpp"
#include "text/yaml.hpp"

namespace meseta::planning {

// The scenario with its overrides and with absolute paths, so that it can be in any folder.
[[nodiscard]] Result<YamlNode> portable_scenario(const std::string& path,
                                                 const std::vector<std::string>& overrides);
// Adds the key if the map lacks it.
YamlNode& value_at(YamlNode& map, const std::string& key);
void set_seed(YamlNode& root, std::uint64_t seed);
// The lines as a comment in YAML.
[[nodiscard]] std::string as_comment(const std::string& lines);

using QuoteWord = std::string (*)(const std::string& word);

// `more` has flags, each after a blank.
[[nodiscard]] std::string check_command_for(const std::string& path, const std::string& more,
                                            const std::string& seeds, QuoteWord quote = shell_word);
// The flags that change the scenario, except --seeds.
[[nodiscard]] std::string scenario_flags(const CheckPlan& plan, QuoteWord quote = shell_word);

// Runs the only seed of the plan once more, and writes its events to the plan's `history`.
[[nodiscard]] Result<void> record_history(const CheckPlan& plan);

}  // namespace meseta::planning
