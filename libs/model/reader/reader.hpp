// read_scenario() reads a scenario file, as `meseta run` does. docs/reference/scenarios.md
// describes the format.
//
//     text -> tree (yaml) -> overrides -> messages, by the schema (message_reader)
//          -> checked structs (builders), with the traces
//
// On failure, it returns the first error in a form for the user: `FILE:LINE:COLUMN: what is wrong;
// what is expected`. The position can also be `--set path=value` or a row of a trace file.
//
// `warnings` receives one message for each setting that is valid but probably not what the user
// wants. Warnings have the same form as errors.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"
#include "text/file.hpp"

namespace meseta {

// Reads the scenario file and its traces. `overrides` have the form `path=value`. File paths in the
// scenario are relative to the scenario file, and file paths in overrides are relative to the
// current folder.
[[nodiscard]] Result<Scenario> read_scenario(const std::string& path,
                                             const std::vector<std::string>& overrides,
                                             std::vector<std::string>* warnings = nullptr);

// A scenario, together with the information from its file that does not affect a single run.
struct ScenarioFile {
  Scenario scenario;
  // The allocators to compare with the scenario's own allocator, as values for
  // PolicySpec::allocator.
  std::vector<std::string> compare_with;
  std::vector<std::string> warnings;
  std::vector<std::string> inputs;  // The paths of all files that were read.
  // True if the file or an override sets `detail`. False if Scenario::detail has its default value.
  bool detail_given = false;
};
[[nodiscard]] Result<ScenarioFile> read_scenario_file(const std::string& path,
                                                      const std::vector<std::string>& overrides);

// Parses a scenario from the text `yaml`. Error messages call the text `file_name`. Traces are read
// through `files`.
[[nodiscard]] Result<Scenario> parse_scenario(std::string_view yaml, std::string_view file_name,
                                              const std::vector<std::string>& overrides,
                                              FileReader& files,
                                              std::vector<std::string>* warnings = nullptr);

}  // namespace meseta
