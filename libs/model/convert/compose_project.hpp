// A Compose project is the services of a Compose file, with what connects them to each other and to
// files: dependencies, variables, volumes and secrets.
#pragma once

#include "model/convert/compose_variables.hpp"
#include "model/convert/conversion.hpp"
#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// What tells a project from others, beside the `name` in its file.
struct ComposeIdentity {
  std::string given_name;  // COMPOSE_PROJECT_NAME, as the user has set it.
  std::string outline;
  std::string earlier_name;  // The value that 0.3.0 gave COMPOSE_PROJECT_NAME.
};

// The variables in `root` have been replaced.
[[nodiscard]] Result<StackDraft> convert_compose_project(const ForeignValue& root,
                                                         const ForeignFile& file,
                                                         ComposeVariables& variables,
                                                         const ComposeIdentity& identity);

}  // namespace meseta::convert
