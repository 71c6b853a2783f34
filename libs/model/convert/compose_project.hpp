// convert_compose_project() converts all services of a Compose file, together with what connects
// them to each other and to files: dependencies, variables, volumes and secrets.
#pragma once

#include "model/convert/compose_variables.hpp"
#include "model/convert/conversion.hpp"
#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// The values that distinguish a Compose project from other projects, in addition to the `name` in
// its file.
struct ComposeIdentity {
  std::string given_name;  // The value of COMPOSE_PROJECT_NAME. Empty if the user has not set it.
  std::string outline;
  std::string legacy_name;  // The value that Meseta 0.3.0 gave to COMPOSE_PROJECT_NAME.
};

// Converts the Compose project `root` into the draft of a services file. The variables in `root`
// must already have been replaced.
[[nodiscard]] Result<StackDraft> convert_compose_project(const ForeignValue& root,
                                                         const ForeignFile& file,
                                                         ComposeVariables& variables,
                                                         const ComposeIdentity& identity);

}  // namespace meseta::convert
