// ComposeInputs holds the override files and the variables that belong to the Compose file that the
// user specified. They are chosen by the rules that Docker Compose follows when it runs without
// `-f`.
#pragma once

#include <string>
#include <vector>

#include "model/convert/compose_variables.hpp"
#include "model/convert/conversion.hpp"

namespace meseta::convert {

struct ComposeInputs {
  // The variables from the user's shell and from the env files. The shell's values take precedence.
  ComposeVariables::Values variables;
  // The absolute paths of the override files, in the order in which they apply.
  std::vector<std::string> overrides;
  // What caused other env files to be used than just the `.env` beside the Compose file: the name
  // of a shell variable such as COMPOSE_ENV_FILES, or the path of the `.env` in the current folder.
  // Empty if only the usual `.env` is used.
  std::string env_choice;
};

// Returns true if the file name in `path` is one that Compose looks for by default, such as
// `compose.yaml`.
[[nodiscard]] bool has_default_name(const std::string& path);
// Returns the content of the file at `path`, or nullopt if the file does not exist. Fails if the
// file exists but cannot be read.
[[nodiscard]] Result<std::optional<std::string>> read_if_present(const ForeignFile& file,
                                                                 const std::string& path);

[[nodiscard]] Result<ComposeInputs> inputs_of(const ForeignFile& file, ForeignNotes& notes);
// Returns the inputs that Meseta 0.3.0 used: the variables of the shell and of the `.env` beside
// the file, and no override files.
[[nodiscard]] Result<ComposeInputs> single_file_inputs(const ForeignFile& file,
                                                       ForeignNotes& notes);

}  // namespace meseta::convert
