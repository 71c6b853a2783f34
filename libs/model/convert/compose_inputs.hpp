// ComposeInputs are the files and the variables that belong to the Compose file which a user names.
// They are chosen as Docker's Compose chooses them when it is started without `-f`.
#pragma once

#include <string>
#include <vector>

#include "model/convert/compose_variables.hpp"
#include "model/convert/conversion.hpp"

namespace meseta::convert {

struct ComposeInputs {
  ComposeVariables::Values variables;  // From the user's shell, and then from the env files.
  std::vector<std::string> overrides;  // Absolute paths, in the order in which they apply.
  // The variable that has chosen other env files than the `.env` beside the file, or empty.
  std::string env_choice;
};

// Returns true for `compose.yaml` and the other names that Compose looks for.
[[nodiscard]] bool has_default_name(const std::string& path);
// Returns nothing if the file does not exist. A file that exists but cannot be read is an error.
[[nodiscard]] Result<std::optional<std::string>> read_if_present(const ForeignFile& file,
                                                                 const std::string& path);

[[nodiscard]] Result<ComposeInputs> inputs_of(const ForeignFile& file, ForeignNotes& notes);
// Returns the inputs that 0.3.0 used.
[[nodiscard]] Result<ComposeInputs> inputs_alone(const ForeignFile& file, ForeignNotes& notes);

}  // namespace meseta::convert
