// folder_resolver() provides the secret store of --secrets-dir, in which each secret is the file
// DIR/ROLE/NAME.
//
// The folder of the role `eng/web` is inside the folder of `eng`. These rules prevent each of the
// two roles from reading the other's secrets:
//
//   1. A secret's name has no slash. Its key selects a member of the file's JSON object, not a
//   file.
//   2. A role's folder must not be a link, and a link inside it must not lead out of it.
//   3. Hidden files and folders, such as `.git`, are neither secrets nor roles.
#pragma once

#include <memory>
#include <string>

#include "modules/secret_resolver.hpp"

namespace meseta {

// Returns a resolver for the secrets in `folder`. Returns an error if the folder is missing or is
// accessible to all users. The resolver repeats this check at each use.
[[nodiscard]] Result<std::shared_ptr<const SecretResolver>> folder_resolver(
    const std::string& folder);

}  // namespace meseta
