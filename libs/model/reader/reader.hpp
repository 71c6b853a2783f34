// read_scenario() reads a scenario file, as `meseta run` does. docs/reference/scenarios.md
// describes the format.
//
//     text -> tree (yaml) -> overrides -> messages, by the schema (message_reader)
//          -> checked structs (builders), with the traces
//
// It returns the first error, for the user: `FILE:LINE:COLUMN: what is wrong; what is expected`.
// The place can also be `--set path=value` or the row of a trace.
//
// `warnings` gets one text for each thing that is valid but probably not what the user wants. They
// have the same form.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"
#include "text/file.hpp"

namespace meseta {

// Reads the file and its traces. `overrides` have the form `path=value`. Paths in the file are
// relative to the file, paths in overrides are relative to the current folder.
[[nodiscard]] Result<Scenario> read_scenario(const std::string& path,
                                             const std::vector<std::string>& overrides,
                                             std::vector<std::string>* warnings = nullptr);

// The same, with the parts of a file that no single run depends on.
struct ScenarioFile {
  Scenario scenario;
  std::vector<std::string> compare_with;  // Other values of PolicySpec::allocator.
  std::vector<std::string> warnings;
  std::vector<std::string> inputs;  // The paths of all files that were read.
  bool detail_given = false;        // False if Scenario::detail is only the default.
};
[[nodiscard]] Result<ScenarioFile> read_scenario_file(const std::string& path,
                                                      const std::vector<std::string>& overrides);

// Reads a text. `file_name` is its name in errors. Traces are read from `files`.
[[nodiscard]] Result<Scenario> parse_scenario(std::string_view yaml, std::string_view file_name,
                                              const std::vector<std::string>& overrides,
                                              FileReader& files,
                                              std::vector<std::string>* warnings = nullptr);

}  // namespace meseta
